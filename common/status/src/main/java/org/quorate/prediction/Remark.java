package org.quorate.prediction;

import java.util.stream.Stream;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;

/** The reasons and notes of predictions. They contain no names, so each text is the key of its translation. */
public enum Remark {
    NO_QUORUM("The cluster has no quorum."),
    NOT_FENCED("A failed node must be fenced first."),
    FROZEN("It is " + Phrase.FROZEN.mark() + "."),
    HANDS_OFF("Its node is " + Phrase.HANDS_OFF.mark() + "."),
    LOCKED("Starts are locked."),
    NOT_STOPPED("It could not be stopped, and may still be running."),
    DEPENDENCY("A service that it depends on does not run."),
    NO_NODE("No node can take it."),
    NO_PRIMARY("No replica can be promoted."),
    NOT_STARTED("It does not start."),
    ELECTION("Its agents must elect a primary."),
    SCRIPT("An event script decides."),
    UNSETTLED("The services are not where the prediction starts from. Try again when the cluster has settled."),
    RACE("It competes with other services, and may stay down."),

    NO_METHOD("It has no automatic fence method."),
    LEFT_RUNNING("Its fence methods only cut off its storage, and no watchdog would end its services."),
    BROKEN_DEVICE("Each of its fence methods has a device that failed its latest check."),
    NO_FENCE_DOMAIN("No remaining node is in the fence domain."),
    STILL_VICTIM("It has failed already, and is not fenced yet."),

    OFFLINE("This supposes that all nodes have just started with this configuration."),
    NEW_NODES("This supposes that the new nodes have joined."),
    INQUORATE_NOW("This node has no quorum even now. Other nodes may be running the services."),
    NO_RGMANAGER("rgmanager on this node does not tell where the services are. Start or restart it."),
    IN_TURN("Quorum would hold if they failed one at a time, each fenced before the next."),
    LAST_TWO("If the two nodes only lose contact, fencing decides which one goes on."),
    CANNOT_RECORD("The members that cannot store their voting record fail too."),
    SCORES("Primaries are chosen by the present scores, which agents may change.");

    private final String text;

    Remark(String text) {
        this.text = text;
    }

    /** The sentence. */
    public String text() {
        return Wording.RHCS.text(text);
    }

    /** The sentence with its marks. */
    public String marked() {
        return text;
    }

    /** The translation of a key into the words of {@code quorate}. */
    public static String forQuorate(String key) {
        return Stream.of(values()).filter(one -> one.text().equals(key)).findFirst()
                .map(one -> Wording.QUORATE.text(one.text)).orElse(key);
    }
}
