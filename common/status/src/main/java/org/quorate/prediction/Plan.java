package org.quorate.prediction;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;

/**
 * What an administrator is about to do.
 *
 * @param draft the bytes of a cluster.conf that is applied first; empty for none
 * @param steps are taken one after the other
 * @param lacking by service, the nodes that lack something which the draft needs for it
 * @param probes of the resources that the draft adds
 */
public record Plan(byte[] draft, List<Step> steps, Map<String, List<String>> lacking, List<DraftProbe> probes) {
    /** In a step, the node that predicts. No node has this name. */
    public static final String HERE = ".";

    /** The orders and updates whose effect can be predicted. */
    public enum Action {
        ENABLE, DISABLE, STOP, RESTART, RELOCATE, MIGRATE, UNFREEZE, BAN, UNBAN, MAINTENANCE_ON, MAINTENANCE_OFF,
        FREEZE, CONVALESCE, RESET_FAILURES, RESTART_RESOURCE, UNMANAGE, MANAGE, HANDS_OFF, HANDS_ON, RELEASE,
        APPLY_UPDATE, COPY_ORDERS, COPY_BANS, CONFIRM_STOPPED, FORCE_ENABLE, UNLOCK, OVERRULE, ACCEPT_DISK;

        /** Whether it prepares for the draft, and so is taken before it. */
        public boolean precedesUpdate() {
            return this == COPY_ORDERS || this == COPY_BANS;
        }

        /** Whether it is about a node, and changes cluster.conf. */
        public boolean isMaintenance() {
            return this == MAINTENANCE_ON || this == MAINTENANCE_OFF;
        }

        /** Whether it is a stored order that keeps the cluster from starting or recovering something. */
        public boolean holdsBack() {
            return this == DISABLE || this == FREEZE || this == BAN || this == UNMANAGE || this == HANDS_OFF;
        }

        /** Whether it ends the pause of a service or node. */
        public boolean endsPause() {
            return this == UNFREEZE || this == HANDS_ON || this == RELEASE;
        }

        /** Whether it may start the services that it is about. */
        public boolean mayStart() {
            return endsPause() || this == ENABLE || this == RESTART || this == RELOCATE || this == MIGRATE
                    || this == BAN || this == UNBAN || this == FORCE_ENABLE || this == UNLOCK || this == OVERRULE;
        }

        /** Whether an administrator says with it that the cause of the service's failures is repaired. */
        public boolean clearsFailures() {
            return this == CONVALESCE || this == RESET_FAILURES || this == ACCEPT_DISK;
        }

        /** The action of this name in the HTTP API, such as {@code maintenance-on}. The API has only some. */
        public static Optional<Action> named(String name) {
            return EnumSet.range(ENABLE, MAINTENANCE_OFF).stream()
                    .filter(one -> one.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(name)).findFirst();
        }
    }

    /**
     * One action.
     *
     * @param service  empty for maintenance and hands off
     * @param node     the name of the node that the action is aimed at; empty for all, or to let the cluster choose
     * @param resource empty unless the action is about one; for a copy, the new name or node id
     */
    public record Step(Action action, String service, String node, String resource) {
        public Step {
            resource = resource == null ? "" : resource;
        }

        /** An action that is about no single resource. */
        public Step(Action action, String service, String node) {
            this(action, service, node, "");
        }

        /**
         * The message to rgmanager, for the predictor and the command alike. Maintenance has none. A ban has no end.
         *
         * @param id the node id of {@link #node}, or 0
         */
        public Message message(int id) {
            return switch (action) {
                case ENABLE -> request(ServiceRequest.ENABLE, id);
                case DISABLE -> request(ServiceRequest.DISABLE, id);
                case CONFIRM_STOPPED -> new Message.Request(new RgRequest.Act(ServiceRequest.DISABLE, name(), 0, true));
                case FORCE_ENABLE -> request(ServiceRequest.FORCE, id);
                case UNLOCK -> new Message.Request(new RgRequest.SetLock(false));
                case STOP -> request(ServiceRequest.STOP_USER, id);
                case RESTART -> request(ServiceRequest.RESTART, id);
                case RELOCATE -> request(ServiceRequest.RELOCATE, id);
                case MIGRATE -> request(ServiceRequest.MIGRATE, id);
                case FREEZE -> new Message.Order(
                        new ServiceOrder.Lasting(new RgRequest.Act(ServiceRequest.FREEZE, name(), id, false)));
                case UNFREEZE -> request(ServiceRequest.UNFREEZE, id);
                case CONVALESCE -> request(ServiceRequest.CONVALESCE, id);
                case BAN -> new Message.Order(new ServiceOrder.Ban(name(), id, 0));
                case UNBAN -> new Message.Order(new ServiceOrder.LiftBan(name(), id));
                case RESET_FAILURES -> new Message.Order(new ServiceOrder.ResetFailures(name()));
                case OVERRULE -> new Message.Order(new ServiceOrder.Overrule(name(), id));
                case ACCEPT_DISK -> new Message.Order(new ServiceOrder.AcceptDisk(name(), resource));
                case RESTART_RESOURCE -> new Message.Order(new ServiceOrder.RestartResource(name(), resource));
                case UNMANAGE -> new Message.Order(new ServiceOrder.SetManaged(name(), resource, false));
                case MANAGE -> new Message.Order(new ServiceOrder.SetManaged(name(), resource, true));
                case HANDS_OFF -> new Message.Order(new ServiceOrder.HandsOff(id));
                case HANDS_ON -> new Message.Order(new ServiceOrder.HandsOn(id, false));
                case RELEASE -> new Message.Order(new ServiceOrder.HandsOn(id, true));
                case APPLY_UPDATE -> new Message.Order(service.isEmpty() ? new ServiceOrder.ApplyUpdates(id)
                        : new ServiceOrder.ApplyUpdate(name()));
                case COPY_ORDERS -> new Message.Order(new ServiceOrder.CopyOrders(name(), ServiceName.parse(resource)));
                case COPY_BANS -> new Message.Order(new ServiceOrder.CopyBans(id, Integer.parseInt(resource)));
                case MAINTENANCE_ON, MAINTENANCE_OFF -> throw new IllegalStateException("maintenance is an update");
            };
        }

        private Message request(ServiceRequest request, int id) {
            return new Message.Request(
                    new RgRequest.Act(request, name(), id, request == ServiceRequest.ENABLE && id == 0));
        }

        private ServiceName name() {
            return ServiceName.parse(service);
        }
    }

    /** A step in one of rgmanager's two protocols. */
    public sealed interface Message {
        /** A request that RHCS has too. */
        record Request(RgRequest request) implements Message {}

        /** Any other. */
        record Order(ServiceOrder order) implements Message {}
    }

    public Plan {
        draft = draft == null ? new byte[0] : draft;
        steps = List.copyOf(steps);
        lacking = lacking == null ? Map.of() : lacking;
        probes = probes == null ? List.of() : probes;
    }

    /** A plan whose draft was not tested on the nodes. */
    public Plan(byte[] draft, List<Step> steps) {
        this(draft, steps, Map.of(), List.of());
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
