package org.quorate.tools.admin.service;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.config.NodeConfig;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Orders;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.service.RollingRestart;
import org.quorate.whatif.Plan;

/** The orders to one service of a quorate cluster, each with its prediction. */
final class ServiceOrders {
    private static final String KEEP_ORDERS = "keep_orders";

    private final ActiveConfig active;
    private final ServiceName name;
    private final ClusterStatus status;
    private final Orders orders;

    ServiceOrders(Paths paths, String service) throws IOException {
        active = ActiveConfig.read(paths);
        name = Names.nameOf(active.names().service(service));
        status = active.quorateStatus();
        orders = new Orders(paths);
    }

    PlannedChange start(Optional<String> node) throws IOException {
        int id = idOf(node);
        if (isIn("started")) {
            return node.isPresent() ? move(node) : PlannedChange.none(name + " is started already.");
        }
        return PlannedChange.of(effectOf(Plan.Action.ENABLE, node),
                progress -> tellOwner(orders.ask(ServiceRequest.ENABLE, name, id, progress), progress));
    }

    /** The order is given also to a disabled service, since its recovery policy may have disabled it. */
    PlannedChange stop() throws IOException {
        boolean runs = !isIn("disabled");
        var order = new PlannedChange(runs ? effectOf(Plan.Action.DISABLE, Optional.empty())
                .meaningToStop(name.text()::equals) : Effect.NONE, runs, runs, progress -> {
                    orders.ask(ServiceRequest.DISABLE, name, 0, progress);
                    progress.println(name + " is stopped until 'quorate service start'.");
                });
        if (active.config().rm().keepOrders()) {
            return order;
        }
        if (active.config().root().child("rm").flatMap(rm -> rm.attribute(KEEP_ORDERS)).isPresent()) {
            return order.with(order.effect().noting("Warning: cluster.conf turns " + KEEP_ORDERS
                    + " off, so the service's autostart decides after a stop of all nodes."));
        }
        var keep = new ConfigChange(active, active.draft().edited((edit, _) ->
                edit.set(Draft.section(edit, "rm"), KEEP_ORDERS, "1")), "quorate service stop").plan();
        return keep.with(keep.effect().noting("Orders then outlast a stop of all nodes.")).then(order);
    }

    PlannedChange move(Optional<String> node) throws IOException {
        int id = idOf(node);
        if (isIn("started") && node.equals(record().map(ClusterStatus.Service::owner))) {
            return PlannedChange.none(name + " runs on " + node.orElseThrow() + " already.");
        }
        if (isIn("disabled")) {
            throw new IOException(name + " is stopped; 'quorate service start' takes a node too");
        }
        boolean migrates = name.type().equals("vm") && node.isPresent() && isIn("started");
        return PlannedChange.of(effectOf(migrates ? Plan.Action.MIGRATE : Plan.Action.RELOCATE, node), progress -> {
            var ended = orders.ask(migrates ? ServiceRequest.MIGRATE : ServiceRequest.RELOCATE, name, id, progress);
            tellOwner(ended, progress);
            if (id != 0 && ended.owner() != 0 && ended.owner() != id) {
                throw new IOException(name + " could not start on " + node.orElseThrow() + "; 'quorate service why "
                        + Names.shortName(name.text()) + "' says why");
            }
        });
    }

    PlannedChange restart(Optional<String> resource) throws IOException {
        if (resource.isPresent()) {
            return order(ofResource(resource.get(), "restarts, with the resources that are nested in it", true),
                    new ServiceOrder.RestartResource(name, resource.get()));
        }
        var instances = status.instances().stream().filter(one -> one.service().equals(name.text())).toList();
        if (instances.isEmpty()) {
            return PlannedChange.of(effectOf(Plan.Action.RESTART, Optional.empty()),
                    progress -> orders.ask(ServiceRequest.RESTART, name, 0, progress));
        }
        return PlannedChange.of(active.effectOf(instances.stream().filter(one -> status.has(one.node()))
                        .map(one -> new Plan.Step(Plan.Action.RESTART, name.text(), one.node())).toList())
                .noting("The instances restart one at a time, a primary after a switchover."), this::roll);
    }

    private void roll(PrintWriter progress) throws IOException {
        int exitStatus = new RollingRestart(ActiveConfig.PROGRAM, name.text(), active::status, (request, node) -> {
            progress.println(node.isEmpty() ? "Switching over" : "Restarting the instance on " + node);
            try {
                orders.ask(request, name, active.config().node(node).map(NodeConfig::id).orElse(0), progress);
                return 0;
            } catch (IOException failed) {
                progress.println(failed.getMessage());
                return 1;
            }
        }, System.err, RollingRestart.PATIENCE).run();
        if (exitStatus != 0) {
            throw new IOException("not all instances of " + name + " were restarted");
        }
    }

    PlannedChange ban(String node, Duration lasting) throws IOException {
        var order = new ServiceOrder.Ban(name, active.node(node).id(), lasting.toSeconds());
        return order(effectOf(Plan.Action.BAN, Optional.of(node)).noting(name + " is kept off " + node
                + (lasting.isZero() ? " until 'quorate service clear'." : " for " + lasting.toSeconds() + " s.")),
                order);
    }

    PlannedChange liftBans(Optional<String> node) throws IOException {
        var order = new ServiceOrder.LiftBan(name, idOf(node));
        return order(effectOf(Plan.Action.UNBAN, node).noting(name + " is no longer banned from "
                + node.orElse("any node") + "."), order);
    }

    /** A failed instance gets no further start until its failure is cleared. */
    PlannedChange forgetFailures(Optional<String> node) throws IOException {
        idOf(node);
        var change = order(Effect.NONE.noting("The restarts and failed starts of " + name + " are forgotten."),
                new ServiceOrder.ResetFailures(name));
        for (var instance : status.instances()) {
            if (instance.service().equals(name.text()) && instance.state().equals("failed")
                    && node.map(instance.node()::equals).orElse(true)) {
                int id = active.node(instance.node()).id();
                change = change.then(PlannedChange.of(
                        Effect.NONE.noting("The failed instance on " + instance.node() + " is tried again."),
                        progress -> orders.ask(ServiceRequest.CONVALESCE, name, id, progress)));
            }
        }
        return change;
    }

    PlannedChange pause(Optional<String> resource) throws IOException {
        if (resource.isPresent()) {
            return order(ofResource(resource.get(), "is no longer checked, but stops and starts with its service",
                    false), new ServiceOrder.SetManaged(name, resource.get(), false));
        }
        return isFrozen() ? PlannedChange.none(name + " is paused already.")
                : PlannedChange.of(Effect.NONE.noting(name + " is frozen: nothing checks it or takes it over."),
                        progress -> orders.ask(ServiceRequest.FREEZE, name, 0, progress));
    }

    PlannedChange resume(Optional<String> resource) throws IOException {
        if (resource.isPresent()) {
            return order(ofResource(resource.get(), "is checked again", false),
                    new ServiceOrder.SetManaged(name, resource.get(), true));
        }
        return !isFrozen() ? PlannedChange.none(name + " is not paused.")
                : PlannedChange.of(effectOf(Plan.Action.UNFREEZE, Optional.empty()),
                        progress -> orders.ask(ServiceRequest.UNFREEZE, name, 0, progress));
    }

    private Effect ofResource(String resource, String what, boolean interrupts) throws WrongInput {
        new ServiceDrafts(active.draft(), name.text()).use(active.names(), resource);
        return new Effect(List.of(), List.of(new Effect.Service(name.text(), interrupts, false,
                List.of(resource + " of " + name + " " + what + "."))), List.of());
    }

    private PlannedChange order(Effect effect, ServiceOrder order) {
        return PlannedChange.of(effect, progress -> orders.give(order, progress));
    }

    private Effect effectOf(Plan.Action action, Optional<String> node) {
        return active.effectOf(List.of(new Plan.Step(action, name.text(), node.orElse(""))));
    }

    private void tellOwner(RgReply.Ended ended, PrintWriter progress) {
        active.config().node(ended.owner()).ifPresent(node -> progress.println(name + " runs on " + node.name() + "."));
    }

    private int idOf(Optional<String> node) throws WrongInput {
        return node.isPresent() ? active.node(node.get()).id() : 0;
    }

    private Optional<ClusterStatus.Service> record() {
        return status.services().stream().filter(one -> one.name().equals(name.text())).findFirst();
    }

    private boolean isIn(String state) {
        return record().map(status::stateOf).equals(Optional.of(state));
    }

    private boolean isFrozen() {
        return record().filter(ClusterStatus.Service::frozen).isPresent();
    }
}
