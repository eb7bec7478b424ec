package org.quorate.whatif;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an administrator is about to do.
 *
 * @param draft the bytes of a cluster.conf that is applied first; empty for none
 * @param steps are taken one after the other
 */
public record Plan(byte[] draft, List<Step> steps) {
    /** In a step, the node that predicts. No node has this name. */
    public static final String HERE = ".";

    /** The actions that can interrupt a service. */
    public enum Action {
        ENABLE, DISABLE, STOP, RESTART, RELOCATE, MIGRATE, UNFREEZE, BAN, UNBAN, MAINTENANCE_ON, MAINTENANCE_OFF;

        /** Whether it is about a node, and changes cluster.conf. */
        public boolean isMaintenance() {
            return this == MAINTENANCE_ON || this == MAINTENANCE_OFF;
        }

        /** The action of this name in the HTTP API, such as {@code maintenance-on}. */
        public static Optional<Action> named(String name) {
            return Stream.of(values())
                    .filter(one -> one.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name)).findFirst();
        }
    }

    /**
     * One action.
     *
     * @param service empty for maintenance
     * @param node    the name of the node that the action is aimed at; empty to let the cluster choose
     */
    public record Step(Action action, String service, String node) {}

    public Plan {
        draft = draft == null ? new byte[0] : draft;
        steps = List.copyOf(steps);
    }

    /** An update of cluster.conf. */
    public static Plan update(byte[] draft) {
        return new Plan(draft, List.of());
    }

    /** One action. */
    public static Plan of(Action action, String service, String node) {
        return new Plan(new byte[0], List.of(new Step(action, service, node)));
    }
}
