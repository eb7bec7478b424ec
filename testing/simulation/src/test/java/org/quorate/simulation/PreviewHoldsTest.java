package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.world.WorldEvent;

/** The preview of an update or an order names every service that is then interrupted, or left down. */
@Tag("system")
@Tag("seeds")
@Tag("part-seeds")
class PreviewHoldsTest {
    private static final int STEPS = 5;

    static LongStream seeds() {
        long first = Long.getLong("quorate.first", 0);
        return LongStream.range(first, first + Long.getLong("quorate.seeds", 25));
    }

    @Test
    void holdsForTheFirstSeeds() {
        seeds().limit(3).forEach(this::namesEveryServiceThatIsInterrupted);
    }

    @Tag("nightly")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void namesEveryServiceThatIsInterrupted(long seed) {
        ClusterAtRest.play(seed, cluster -> {
            var stopped = new TreeSet<String>();
            cluster.script.site().world().watch(event -> {
                if (event instanceof WorldEvent.ResourceStopped(_, var unit, _)) {
                    stopped.add(unit.replaceFirst("@\\d+$", ""));
                }
            });
            for (int step = 0; step < STEPS; step++) {
                stopped.clear();
                takeStep(cluster, stopped);
            }
        });
    }

    private static void takeStep(ClusterAtRest cluster, Set<String> stopped) {
        var draft = Optional.of(cluster).filter(_ -> cluster.chance.permille(550)).map(ClusterAtRest::nextVersion);
        var orders = draft.isPresent() ? List.<Plan.Step>of() : List.of(cluster.randomOrder());
        var ran = running(cluster);
        var preview = cluster.preview(draft, orders);

        draft.ifPresent(cluster.script.site()::update);
        orders.forEach(cluster::give);
        cluster.rest();

        String about = orders + " with the preview " + preview.stream().flatMap(one -> one.lines(id -> "node" + id)
                .stream()).toList();
        assertThat(stopped).as("interrupted by " + about).isSubsetOf(named(preview,
                one -> one.interrupts() || one.why().contains("after an earlier start and stop")));
        assertThat(named(preview, one -> one.interrupts() && !one.why().contains("depends on how long")))
                .as("said to be interrupted by " + about).isSubsetOf(stopped);
        ran.removeAll(running(cluster));
        ran.removeIf(service -> !cluster.configuration().has(new ServiceName(service)));
        assertThat(ran).as("left down by " + about).isSubsetOf(named(preview, Preview::strands));
        orders.stream().filter(order -> !cluster.configuration().isTied(new ServiceName(order.service())))
                .forEach(order -> assertThat(stopped).as("without ties, " + about).isSubsetOf(order.service()));
    }

    private static Set<String> running(ClusterAtRest cluster) {
        return cluster.records().stream().filter(record -> record.is(ServiceState.STARTED))
                .map(record -> record.name().text()).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> named(List<ServiceChange> preview, Predicate<ServiceChange> which) {
        return preview.stream().filter(which).map(change -> change.service().text()).toList();
    }
}
