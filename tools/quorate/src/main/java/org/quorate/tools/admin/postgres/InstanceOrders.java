package org.quorate.tools.admin.postgres;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.config.postgres.InstanceOrder;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;

/** The orders to single instances of a database, each with its preview. */
final class InstanceOrders {
    /** An instance takes an order at its next check, and one that has failed at its next start. */
    private static final Patience TAKING = new Patience(Duration.ofSeconds(60));

    private final Database database;
    private final ActiveConfig active;
    private final ChangeOptions options;
    private final String service;
    private final String typed;
    /** The record and the instances that the preview is about. */
    private final String record;
    private final List<ClusterStatus.Instance> instances;

    InstanceOrders(Database database, ChangeOptions options) throws IOException {
        this.database = database;
        this.options = options;
        active = database.active();
        service = database.service().text();
        typed = Names.shortName(service);
        var status = active.quorateStatus();
        if (status.services().stream().anyMatch(one -> one.name().equals(service) && one.frozen())) {
            throw new IOException(typed + " is paused; run 'quorate service resume " + typed + "' first");
        }
        record = active.orders().value("", InstanceOrder.recordAttribute(database.name()));
        instances = rows();
    }

    PlannedChange cloneOn(String node) throws IOException {
        var target = instanceOn(node);
        String primary = requirePrimary();
        if (primary.equals(node)) {
            throw new WrongInput(node + " is the primary; move it away first with 'quorate service move " + typed
                    + "'");
        }
        var effect = Effect.NONE.noting(node + " stops its server, and replaces "
                + database.resource().attribute("data", "") + " by a copy from " + primary + ".");
        if (target.lagBytes() < 0) {
            effect = effect.risking(Key.DATA_LOSS, "whatever only " + node + " has is lost, and it does not follow the"
                    + " primary (" + target.note() + ")");
        }
        if (target.canTakeOver() && instances.stream().filter(ClusterStatus.Instance::canTakeOver).count() == 1) {
            effect = effect.risking(Key.LAST_REPLICA, "no replica could take over until the clone is complete");
        }
        return new PlannedChange(effect, true, false, progress -> {
            give(InstanceOrder.CLONE, target, progress);
            if (options.waits()) {
                // Its row may still be that from before the order.
                TAKING.await(() -> unless(node, one -> one.lagBytes() < 0));
                new Patience(options.settleWait().limit()).require(() -> unless(node, one -> one.lagBytes() >= 0)
                        .map(why -> "the clone goes on; " + why));
            }
        });
    }

    PlannedChange promote(String node) throws IOException {
        var target = instanceOn(node);
        if (primary().isPresent()) {
            throw new WrongInput(primary().get() + " is the primary; 'quorate service move " + typed + " NODE' switches"
                    + " over without a loss");
        }
        var effect = Effect.NONE.noting(node + " becomes the primary with the data that it has now.");
        for (var one : instances) {
            effect = effect.noting("  " + inWords(one));
        }
        // An instance calls itself ready by its own node's record, which may be outdated.
        var cause = active.quorateStatus().evidence().causes().get(service);
        if (cause != null) {
            effect = effect.noting("The last decision about " + typed + ": " + cause);
        }
        return PlannedChange.of(effect.risking(Key.DATA_LOSS, "the commits that " + node + " lacks are lost, since the"
                + " other nodes are cloned from it")
                .touching(Touched.ofServices(List.of(database.service()))), progress -> {
                    give(InstanceOrder.PROMOTE, target, progress);
                    progress.println("The order stands until there is a primary. To take it back, delete "
                            + database.resource().attribute("data", "") + "/quorate.promote on " + node + ".");
                    TAKING.require(() -> unless(node, one -> one.score().matches("[0-9]+")));
                    active.orders().take(new Plan.Step(Plan.Action.FORCE_ENABLE, service, node), progress);
                });
    }

    PlannedChange backedUp() throws IOException {
        var primary = instanceOn(requirePrimary());
        return new PlannedChange(Effect.NONE.noting("The cluster takes your word that the newest backup began after"
                + " the last gap in the archive."), true, false,
                progress -> give(InstanceOrder.BACKED_UP, primary, progress));
    }

    private void give(InstanceOrder order, ClusterStatus.Instance target, PrintWriter progress)
            throws IOException, InterruptedException {
        var orders = active.orders();
        String attribute = InstanceOrder.attribute(database.name());
        String node = target.node();
        orders.setValue(node, attribute, order.text(record));
        try {
            if (target.is(InstanceState.FAILED)) {
                orders.take(new Plan.Step(Plan.Action.CONVALESCE, service, node), progress);
            }
            TAKING.require(() -> orders.value(node, attribute).isEmpty() ? Optional.empty() : Optional.of(node
                    + " has not taken the order yet"));
        } finally {
            orders.setValue(node, attribute, "");
        }
        if (order != InstanceOrder.PROMOTE && !order.text(record)
                .equals(order.text(orders.value("", InstanceOrder.recordAttribute(database.name()))))) {
            throw new IOException("the primary has changed meanwhile; look at 'quorate status', then repeat the"
                    + " command");
        }
        progress.println(node + " has taken the order.");
    }

    private Optional<String> unless(String node, Predicate<ClusterStatus.Instance> wanted) throws IOException {
        return rows().stream().filter(one -> one.node().equals(node) && !wanted.test(one)).findFirst()
                .map(InstanceOrders::inWords);
    }

    private static String inWords(ClusterStatus.Instance instance) {
        return instance.node() + ": " + (instance.note().isEmpty() ? instance.state() : instance.note());
    }

    private List<ClusterStatus.Instance> rows() throws IOException {
        return active.quorateStatus().instances().stream().filter(one -> one.service().equals(service)).toList();
    }

    private ClusterStatus.Instance instanceOn(String node) throws IOException {
        active.node(node);
        return instances.stream().filter(one -> one.node().equals(node)
                && (one.hasRole() || one.is(InstanceState.FAILED))).findFirst().orElseThrow(() ->
                        new IOException(typed + " has no running instance on " + node + "; 'quorate status' says why"));
    }

    private Optional<String> primary() {
        return instances.stream().filter(ClusterStatus.Instance::primary).map(ClusterStatus.Instance::node)
                .findFirst();
    }

    private String requirePrimary() throws IOException {
        return primary().orElseThrow(() ->
                new IOException(typed + " has no primary; 'quorate service why " + typed + "' says why"));
    }
}
