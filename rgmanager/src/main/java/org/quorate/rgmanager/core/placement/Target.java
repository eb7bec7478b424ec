package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.time.Moment;

/** The next thing that should happen to a service. Each {@code why} is one line for people. */
public sealed interface Target {
    Target STAY = new Stay();
    /** A running service is to stop for the sake of a node that has not been tested yet. */
    Target TEST = new Wait(Reason.BUSY, "the members to test whether they are ready for it");

    /** Whether nothing is to be done now. */
    default boolean isAtRest() {
        return this instanceof Stay || this instanceof Wait;
    }

    /** Whether nothing is to be done until an administrator acts, or something changes in the cluster. */
    default boolean lasts() {
        return this instanceof Stay || this instanceof Wait(var reason, _, var until) && until.isEmpty()
                && reason != Reason.BUSY && reason != Reason.FENCING;
    }

    /** Whether it leads to a start. */
    default boolean starts() {
        return this instanceof Start || this instanceof Move || this instanceof MakeRoom;
    }

    /** Whether something is being done, or is about to be. */
    default boolean isUnderWay() {
        return !isAtRest() || this instanceof Wait(var reason, _, _)
                && (reason == Reason.MEMBER || reason == Reason.BUSY || reason == Reason.REFUSED);
    }

    /** The service is as it should be. */
    record Stay() implements Target {}

    /** Nobody runs the service, and it is to start on a node. */
    record Start(int node, String why) implements Target {}

    /** The running service is to go to a node; by migration if {@code live}. */
    record Move(int node, boolean live, String why) implements Target {}

    /** The running service is to stop. */
    record Stop(Cause cause, String why) implements Target {
        /** Why a service may not run on. */
        public enum Cause { DEPENDENCY, NO_NODE, DISABLED }
    }

    /** Less important services are to stop, so that this one can start on their node. */
    record MakeRoom(int node, List<ServiceName> others, String why) implements Target {}

    /** Nothing of the service runs, and its record is to say so by this state. */
    record Mark(ServiceState state, String why) implements Target {}

    /**
     * Something is due, and cannot be done now.
     *
     * @param what  what the service waits for, to be read behind "it waits for"
     * @param until when the wait ends by itself, if it does
     */
    record Wait(Reason reason, String what, Optional<Moment> until) implements Target {
        Wait(Reason reason, String what) {
            this(reason, what, Optional.empty());
        }

        Wait(Reason reason, String what, Moment until) {
            this(reason, what, Optional.of(until));
        }
    }

    /** The kinds of wait. */
    enum Reason {
        /** An operation on the service, or a change of configuration, is under way. */
        BUSY,
        FROZEN,
        LOCKED,
        /** A failed node is not fenced yet. */
        FENCING,
        /** Its owner is a member whose manager has not joined. */
        UNATTENDED,
        /** An administrator, a script or its recovery policy has stopped it until something changes. */
        HALTED,
        DEPENDENCY,
        /** Its starts have failed. */
        RETRY,
        /** The last request for it was refused. */
        REFUSED,
        /** A member is about to join, or has to prove that it stays. */
        MEMBER,
        /** A probe has found a stray copy, or has hung. */
        SIGHTING,
        /** The node that it would move to lacks something. */
        NOT_READY,
        NO_NODE
    }
}
