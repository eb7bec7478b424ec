package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.postgres.Holdings;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.SwitchoverLoss;
import org.quorate.protocol.rgmanager.ResourceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.change.InstanceChange;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/**
 * Collects what databases would lose, such as slots and unlogged tables, when a prediction promotes another node. Each
 * promotion counts, whatever has caused it, unless the old primary had failed.
 */
final class SwitchoverLosses {
    /** In the place of a node that the agents have yet to choose. */
    private static final int ANY = 0;
    private static final List<Plan.Action> STARTS = List.of(Plan.Action.ENABLE, Plan.Action.FORCE_ENABLE);

    private final ServiceConfiguration running;
    private final ManagerSnapshot state;
    private final SequencedSet<SwitchoverLoss> losses = new LinkedHashSet<>();
    private final SequencedSet<String> remarks = new LinkedHashSet<>();

    SwitchoverLosses(ServiceConfiguration running, ManagerSnapshot state) {
        this.running = running;
        this.state = state;
    }

    List<SwitchoverLoss> all() {
        return List.copyOf(losses);
    }

    /** For the databases that do not tell what they would lose. */
    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** Adds those of a prediction that has ended. */
    void addPromotions(PredictionRun ended) {
        add(database -> promotions(database.service(), ended));
    }

    /** A rolling restart that finds no candidate switches over when there is one. */
    void addLateRolls(PredictionRun ended, Collection<Preview.Postponed> paused) {
        add(database -> Stream.of(ANY).filter(_ -> database.primary(state) != 0
                && ended.configuration().has(database.service())
                && InstanceChange.of(running, ended.configuration(), database.service()) == InstanceChange.ROLL
                && promotions(database.service(), ended).findAny().isEmpty()
                && paused.stream().noneMatch(one -> one.service().equals(database.service()))));
    }

    /**
     * Stopped agents have no scores, so no prediction shows whom they elect: the node of the order, or the last one.
     */
    void addStarts(PredictionRun ended, List<Plan.Step> orders) {
        add(database -> orders.stream().filter(order -> STARTS.contains(order.action())
                && database.primary(state) == 0 && order.service().equals(database.service().text()))
                .flatMap(order -> {
                    var end = ended.snapshot();
                    var started = running.nodes().keySet().stream().filter(node -> Database
                            .recordOf(ReplicatedServices.instance(database.service(), node), end)
                            .filter(record -> record.is(STARTED)).isPresent()).toList();
                    return !order.node().isEmpty() ? NodePreview.ids(List.of(order.node()), running).stream()
                            : Stream.of(ANY).filter(_ -> !started.isEmpty() && !started.contains(holder(database)));
                }));
    }

    private static Stream<Integer> promotions(ServiceName service, PredictionRun ended) {
        return ended.agents().calls().stream()
                .filter(call -> call.unit().equals(service) && call.deed() == ResourceChange.Deed.START)
                .map(StandInAgents.Call::node);
    }

    private void add(Function<Database, Stream<Integer>> targets) {
        for (var database : Database.allIn(running)) {
            int holder = holder(database);
            if (state.managers().contains(holder)) {
                targets.apply(database).filter(node -> node != holder).forEach(node -> add(database, holder, node));
            }
        }
    }

    private void add(Database database, int holder, int target) {
        holdings(database, holder).ifPresentOrElse(own -> losses.add(new SwitchoverLoss(database.service(), own.sole(),
                own.unlogged(), target == ANY ? "" : running.nameOf(target),
                holdings(database, target).map(own::missingIn).orElse(List.of()))),
                () -> remarks.add(running.nameOf(holder) + " has not said which slots and unlogged tables of "
                        + database.service() + " a new primary would lack"));
    }

    /** The primary, or the last one of a service that was told to stop; 0 for none. */
    private int holder(Database database) {
        return Database.recordOf(database.service(), state).map(record -> record.is(STARTED) ? record.owner()
                : record.is(DISABLED) ? record.lastOwner() : 0).orElse(0);
    }

    private Optional<Holdings> holdings(Database database, int node) {
        return state.attributes().stream()
                .filter(one -> one.node() == node && one.name().equals(Holdings.attribute(database.name())))
                .flatMap(one -> Holdings.parse(one.value()).stream()).findFirst();
    }
}
