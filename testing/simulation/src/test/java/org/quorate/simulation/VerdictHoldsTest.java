package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;

/** If the verdict is well, any one node can fail, and every enabled service comes back by itself. */
@Tag("system")
@Tag("seeds")
class VerdictHoldsTest {
    private static final long FIRST = Long.getLong("quorate.first", 0);
    private static final long SEEDS = Long.getLong("quorate.seeds", 12) * Long.getLong("quorate.factor", 1);

    @Test
    void everyServiceOfAClusterThatIsWellSurvivesEachNode() {
        long well = LongStream.range(FIRST, FIRST + SEEDS).filter(seed -> {
            int nodes = failIfWell(seed, 1);
            IntStream.rangeClosed(2, nodes).forEach(node -> failIfWell(seed, node));
            return nodes > 0;
        }).count();

        System.out.println(well + " of " + SEEDS + " clusters were well");
        assertThat(well).as("clusters that were well").isBetween(SEEDS / 10, SEEDS - SEEDS / 10);
    }

    /** Each node fails in a run of its own, with the same past. Returns the number of nodes, or 0 if it is not well. */
    private static int failIfWell(long seed, int node) {
        var nodes = new AtomicInteger();
        ClusterAtRest.play(seed, cluster -> {
            tidy(cluster);
            // An administrator may accept these, and the verdict still has to name what follows from them.
            if (cluster.problems().stream().allMatch(one -> one.is(ProblemKind.NODE_LACKS, ProblemKind.MAINTENANCE))) {
                nodes.set(cluster.script.site().nodes().size());
                assertSurvives(cluster, node);
            }
        });
        return nodes.get();
    }

    /** Disables what is down already, and hides a fault on some of the nodes that do not run a service. */
    private static void tidy(ClusterAtRest cluster) {
        cluster.records().stream().filter(record -> record.is(ServiceState.STOPPED))
                .forEach(record -> cluster.give(new Plan.Step(Plan.Action.DISABLE, record.name().text(), "")));
        cluster.rest();
        for (var record : cluster.records()) {
            cluster.script.site().nodes().stream().filter(node -> record.owner() != 0
                    && node.machine().id().number() != record.owner() && cluster.chance.permille(100)
                    && !cluster.configuration().replicated().has(record.name()))
                    .forEach(node -> cluster.lack(record.name(), node));
        }
    }

    private static void assertSurvives(ClusterAtRest cluster, int node) {
        var enabled = cluster.records().stream().filter(record -> !record.is(ServiceState.DISABLED))
                .map(ServiceRecord::name).toList();
        cluster.script.node(node).machine().dismantle();
        cluster.script.runFor(40);
        cluster.rest();

        assertThat(cluster.records()).as("the services without node %d", node)
                .filteredOn(record -> enabled.contains(record.name()))
                .allMatch(record -> record.is(ServiceState.STARTED) && record.owner() != node
                        && (cluster.configuration().replicated().isOwnerless(record.name())
                        || cluster.script.isStarted(record.name().text(), record.owner())));
    }
}
