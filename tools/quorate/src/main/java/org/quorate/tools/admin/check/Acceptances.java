package org.quorate.tools.admin.check;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.health.HealthProblem;

/** The edits of cluster.conf for {@code quorate accept}. Each also removes the acceptances that have ended. */
record Acceptances(byte[] document, long nowMs) {
    /** The next version, in which these warnings are accepted. */
    byte[] with(List<HealthProblem> warnings, Instant until, String reason) throws IOException {
        var edit = next(one -> warnings.stream().anyMatch(warning -> one.covers(warning.kind(), warning.names())));
        // Additions and removals beside each other would overlap in one edit.
        var adding = editOf(edit.bytes());
        warnings.forEach(warning -> adding.append(adding.root(), NewElement.of(AcceptedWarning.ELEMENT)
                .with("kind", warning.kind()).with("names", String.join(" ", warning.names()))
                .with("until", until.toString()).with("reason", reason)));
        return adding.bytes();
    }

    /** The next version, without the acceptances of this kind that have all these names. */
    byte[] without(String kind, List<String> names) throws IOException {
        Predicate<AcceptedWarning> meant = one -> one.kind().equals(kind) && hasAll(one.names(), names);
        if (AcceptedWarning.inForce(editOf(document).root(), nowMs).stream().noneMatch(meant)) {
            throw new IOException("no such warning is accepted; quorate check lists those that are");
        }
        return next(meant).bytes();
    }

    /** Whether each of the wanted names is among some that are separated by blanks or commas. */
    static boolean hasAll(String names, List<String> wanted) {
        return wanted.stream().allMatch(name -> (" " + names.replace(", ", " ") + " ").contains(" " + name + " "));
    }

    private ClusterEdit next(Predicate<AcceptedWarning> removed) throws IOException {
        var edit = editOf(document);
        edit.root().children(AcceptedWarning.ELEMENT).filter(element -> AcceptedWarning.of(element)
                .filter(removed.or(one -> one.untilMs() <= nowMs)).isPresent()).forEach(edit::remove);
        edit.set(edit.root(), "config_version",
                Long.toString(ClusterConfig.despiteErrors(edit.root()).version() + 1L));
        return edit;
    }

    private static ClusterEdit editOf(byte[] bytes) throws IOException {
        return ClusterEdit.of(bytes).orElseThrow(() -> new IOException("the active cluster.conf is damaged"));
    }
}
