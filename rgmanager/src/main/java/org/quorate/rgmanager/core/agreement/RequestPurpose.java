package org.quorate.rgmanager.core.agreement;

import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;

/**
 * The meaning of a request beyond its verb. Clients and other managers send one flag, {@code domain}, whose meaning
 * depends on the verb. {@link #of} translates that flag where it arrives, and the core sees only the purpose.
 */
public enum RequestPurpose {
    /** The verb says everything. */
    PLAIN,
    /** An enable or a move for which the failover domain chooses the node, as with {@code clusvcadm -F}. */
    DOMAIN_CHOOSES,
    /** A start on the node that the reconciler has chosen, which need not have the best score. */
    RECONCILER_CHOSE,
    /** A disable with an administrator's word that nothing of the service runs. It succeeds even if the stop fails. */
    VOUCHED_STOPPED,
    /** A stop that the event master passes on for an administrator. The master's own stops are parts of moves. */
    ADMINISTRATOR_STOPS,
    /** A start for another manager that is carrying out an enable, so the service may still be disabled. */
    ENABLING,
    /** The first status check of a service that the previous manager left running. It never leaves its node. */
    AFTER_ADOPTION;

    /** The purpose of a client's request. */
    public static RequestPurpose of(RgRequest.Act act) {
        return of(act.request(), act.domain());
    }

    /** The purpose that the flag {@code domain} stands for beside this verb. */
    public static RequestPurpose of(ServiceRequest request, boolean flag) {
        return !flag ? PLAIN : switch (request) {
            case START -> RECONCILER_CHOSE;
            case DISABLE -> VOUCHED_STOPPED;
            case STOP, STOP_USER -> ADMINISTRATOR_STOPS;
            case START_REMOTE, START_RECOVER -> ENABLING;
            // clusvcadm accepts -F beside any verb, though only enables and moves heed it.
            case ENABLE, RELOCATE, RESTART, MIGRATE, FREEZE, UNFREEZE, CONVALESCE, FORCE, STATUS, STATUS_ELSEWHERE,
                    STATUS_INQUIRY, STOP_RECOVER, STOP_EXITING, CONDITIONAL_STOP, CONDITIONAL_START, INIT, EXITING,
                    LOCK, UNLOCK, LOCK_QUERY, EXPECT, ARRIVED -> DOMAIN_CHOOSES;
        };
    }

    /** The flag {@code domain} with which a request of this purpose travels. */
    public boolean flag() {
        return this != PLAIN;
    }

    /** Whether the receiver of this verb reads the same purpose from the flag. */
    public boolean canTravelWith(ServiceRequest request) {
        return of(request, flag()) == this;
    }

    /** Whether a peer's request with this purpose may start the service if its record says disabled by then. */
    public boolean letsPeerEnable() {
        return this == ENABLING || this == DOMAIN_CHOOSES || this == RECONCILER_CHOSE;
    }
}
