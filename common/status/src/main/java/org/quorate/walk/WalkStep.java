package org.quorate.walk;

import org.quorate.protocol.ccs.Proof;

/**
 * One step of a walk.
 *
 * @param subject the service, the number of the fence method, or {@link #AGAIN}; else empty, also for the watchdog
 */
public record WalkStep(Kind kind, String node, String subject) {
    /** The subject of the drain that takes a node's resume back, because services have failed there. */
    public static final String AGAIN = "again";

    /** The kinds of steps. Their names are stored. */
    public enum Kind {
        /** Runs a service on the node. */
        MOVE,
        /** Puts a service back on the node. */
        RETURN,
        DRAIN,
        FENCE,
        CRASH,
        /** Runs the command of a patch. */
        RUN,
        REBOOT,
        RESUME,
        /** Asks whether the node has anything to patch. */
        ASK,
        /** Moves the services of the next unpatched node to this patched one. */
        TRY
    }

    /** A step that is about nothing but its node. */
    public WalkStep(Kind kind, String node) {
        this(kind, node, "");
    }

    /** Whether it takes back what the walk has changed, and so is also taken after a failure. */
    public boolean restores() {
        return kind == Kind.RETURN || kind == Kind.RESUME || kind == Kind.DRAIN && subject.equals(AGAIN);
    }

    /** Whether it resets its node without a shutdown. */
    public boolean fences() {
        return kind == Kind.FENCE || kind == Kind.CRASH;
    }

    /** Whether it does the work of a patch. If it fails halfway, its node may be unfit for services. */
    public boolean patches() {
        return kind == Kind.RUN || kind == Kind.REBOOT;
    }

    /** What a fencing proves. */
    public Proof proof() {
        return new Proof(subject.isEmpty() ? Proof.WATCHDOG : Proof.METHOD, subject, node, 0);
    }

    /** Such as "drain node1". */
    public String words() {
        String way = subject.isEmpty() ? " by its watchdog" : " by method " + subject;
        String service = subject.replaceFirst("^service:", "");
        return switch (kind) {
            case MOVE -> "run " + service + " on " + node;
            case RETURN -> "put " + service + " back on " + node;
            case DRAIN -> ("drain " + node + " " + subject).strip();
            case FENCE -> "fence " + node + way;
            case CRASH -> "crash " + node + way;
            case RUN -> "run the command on " + node;
            case REBOOT -> "reboot " + node;
            case RESUME -> "resume " + node;
            case ASK -> "ask whether " + node + " has work";
            case TRY -> "try services on " + node;
        };
    }
}
