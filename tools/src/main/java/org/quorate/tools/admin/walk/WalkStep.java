package org.quorate.tools.admin.walk;

import org.quorate.tools.admin.change.Names;
import org.quorate.wire.internal.Proof;

/**
 * One step of a walk.
 *
 * @param subject the service, or the number of the fence method; empty for the watchdog, and for all other steps
 */
record WalkStep(Kind kind, String node, String subject) {
    /** The kinds of steps. Their names are stored. */
    enum Kind { MOVE, RETURN, DRAIN, FENCE, CRASH, RUN, REBOOT, RESUME }

    /** Whether it takes back what the walk has changed, and so is also taken after a failure. */
    boolean restores() {
        return kind == Kind.RETURN || kind == Kind.RESUME;
    }

    boolean fences() {
        return kind == Kind.FENCE || kind == Kind.CRASH;
    }

    /** What a fencing proves. */
    Proof proof() {
        return new Proof(subject.isEmpty() ? Proof.WATCHDOG : Proof.METHOD, subject, node, 0);
    }

    String words() {
        String way = subject.isEmpty() ? " by its watchdog" : " by method " + subject;
        return switch (kind) {
            case MOVE -> "run " + Names.shortName(subject) + " on " + node;
            case RETURN -> "put " + Names.shortName(subject) + " back on " + node;
            case DRAIN -> "drain " + node;
            case FENCE -> "fence " + node + way;
            case CRASH -> "crash " + node + way;
            case RUN -> "run the command on " + node;
            case REBOOT -> "reboot " + node;
            case RESUME -> "resume " + node;
        };
    }
}
