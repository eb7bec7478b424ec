package org.quorate.rgmanager.core.agreement;

import java.util.List;
import org.quorate.protocol.rgmanager.ServiceOrder;

/**
 * An administrator's order between managers. The {@link GroupMessage.Ask} that carries it names the service and the
 * node. All members apply it at the same point, and the one that is asked answers.
 *
 * @param resource a path in the service's tree; empty if the kind has none
 * @param number   as the kind says
 * @param change   narrows a {@code CHECK_SETTLED} to one change; at most one
 * @param text     as the kind says; else empty
 */
public record OrderCall(Kind kind, String resource, long number, List<ServiceOrder.CheckChange> change, String text) {
    public static final OrderCall APPLY_UPDATES = new OrderCall(Kind.APPLY_UPDATES, 0);
    public static final OrderCall RUN_CHECKS = new OrderCall(Kind.RUN_CHECKS, 0);
    public static final OrderCall FLUSH = new OrderCall(Kind.FLUSH, 0);

    /** What is ordered. */
    public enum Kind {
        /** The number is the end in seconds since 1970; 0 for none. */
        BAN,
        LIFT_BAN,
        /** The steward's clock shows the number, in seconds since 1970, so bans end. */
        END_BANS,
        RESET_FAILURES,
        /** The member that is asked restarts one resource. */
        RESTART,
        UNMANAGE,
        MANAGE,
        /** The number is the oldest version of cluster.conf that may be in use. */
        CHECK_SETTLED,
        /** This and the next two are about the node of the question, or about all nodes if that is 0. */
        HANDS_OFF,
        HANDS_ON,
        /** Ends the hands-off of a node that is known to be off. */
        RELEASE,
        /** The finding on the node of the question is not to count. */
        OVERRULE,
        /** Owners apply the updates that the service of the question has missed, or else those of its node. */
        APPLY_UPDATES,
        /** The member that is asked checks its running services now. */
        RUN_CHECKS,
        /** The answer shows that all earlier messages were delivered. The steward then stores what is new. */
        FLUSH,
        /** The member that is asked stops its stray copy of the service. */
        END_COPY,
        /** The member that is asked reloads what the text names, or else all units and scripts. */
        RELOAD,
        /** The text is the reason of a pause, and the number is its end in seconds since 1970; 0 for none. */
        NOTE_PAUSE
    }

    public OrderCall {
        change = change == null ? List.of() : List.copyOf(change);
        text = text == null ? "" : text;
    }

    /** An order without a text. */
    public OrderCall(Kind kind, String resource, long number, List<ServiceOrder.CheckChange> change) {
        this(kind, resource, number, change, "");
    }

    /** An order that is about no change. */
    public OrderCall(Kind kind, String resource, long number) {
        this(kind, resource, number, List.of());
    }

    /** An order that is about no resource. */
    public OrderCall(Kind kind, long number) {
        this(kind, "", number);
    }
}
