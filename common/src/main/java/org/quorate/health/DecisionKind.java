package org.quorate.health;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.Decision;

/** The decisions of rgmanager that the judgement depends on. They travel as text. */
public enum DecisionKind {
    START("start.*", ""),
    RECOVERY(".* to recover", ""),
    DISABLED_BY_PERSON("disable", "by clusvcadm"),
    DISABLED_BY_POLICY("disable", "recovery policy"),
    UNFREEZE("unfreeze", ""),
    RESET("reset the failure counts", ""),
    OTHER(".*", "");

    private final Pattern what;
    private final String reason;

    DecisionKind(String what, String reason) {
        this.what = Pattern.compile(what, Pattern.DOTALL);
        this.reason = reason;
    }

    /** The first kind that fits. */
    public static DecisionKind of(Decision decision) {
        return Stream.of(values())
                .filter(kind -> kind.what.matcher(decision.what()).matches() && decision.why().contains(kind.reason))
                .findFirst().orElseThrow();
    }

    /** The words of a decision's cause by which this kind is known. */
    String reason() {
        return reason;
    }

    boolean includes(Decision decision) {
        return of(decision) == this;
    }
}
