package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.SlowDisk;

/**
 * Drills and patches meet seeded faults. The service must come back within {@link Cluster#PATIENCE} of each, without a
 * command. The properties {@code quorate.first} and {@code quorate.seeds} choose the seeds.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-walkstorm")
class WalkStormTest {
    private static final long FIRST = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 8);
    private static final List<String> WALKS = List.of("drill --node node2", "drill --fence --node node1",
            "node patch --node node1 --reboot -- sleep 3", "node patch --node node2 -- sleep 3");

    private enum Blow { POWER_CUT, BLACKOUT, CCSD_KILLED, RGMANAGER_KILLED, DISK_STALLS }

    @Nested
    class TwoNodes extends Storm {
        TwoNodes() {
            super(Layout.TWO);
        }
    }

    @Nested
    class ThreeNodes extends Storm {
        ThreeNodes() {
            super(Layout.THREE);
        }
    }

    private abstract static class Storm extends OnDrilledCluster {
        Storm(Layout layout) {
            super(layout, "walk-storm-" + layout.nodes());
        }

        @Override
        void prepare(Path disk) throws IOException {
            SlowDisk.addTo(disk);
        }

        @Test
        void theServiceWaitsForNoDriverAndNoDrainIsUnexplained() {
            for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
                round(seed, new SplittableRandom(seed));
                startWell();
            }
        }

        private void round(long seed, SplittableRandom random) {
            cluster.await("the devices are checked", cluster::fenceDevicesAreChecked);
            String walk = WALKS.get(random.nextInt(WALKS.size()));
            var blow = Blow.values()[random.nextInt(Blow.values().length)];
            Blade victim = node(1 + random.nextInt(cluster.nodes().size()));
            int step = random.nextInt(2);
            System.out.printf("seed %d: %s of %s in step %d of %s%n", seed, blow, victim, step + 1, walk);
            quorate(2, 0, walk.replace("--node", "--yes --no-wait --hold 2 --timeout 60 --node"));
            cluster.await("the step begins", () -> storedWalk(node(2)).filter(one -> one.beginning(step).isEmpty()
                    && !one.cleansUp()).isEmpty());

            strike(blow, victim);

            cluster.await("the service runs", () -> cluster.owner().isPresent());
            cluster.await("the end of the walk", () -> {
                // A fence device leaves a node off that it has found off.
                cluster.nodes().forEach(Blade::powerOn);
                var status = node(2).run("quorate", "status");
                return status.success() && status.out().contains(" is quorate ") && !status.out().contains("not known")
                        && !status.out().matches("(?s).*quorate (drill|node patch).* (is running|has not finished).*");
            });
            cluster.awaitHealth();
            resumeExplainedDrains();
            assertThat(cluster.service().twoOwners()).as("seed %d", seed).isEmpty();
        }

        private void strike(Blow blow, Blade victim) {
            switch (blow) {
                case POWER_CUT -> {
                    victim.powerOff();
                    cluster.await("the service runs elsewhere",
                            () -> cluster.owner().filter(owner -> !owner.equals(victim)).isPresent());
                    victim.powerOn();
                }
                case BLACKOUT -> {
                    cluster.nodes().forEach(Blade::powerOff);
                    cluster.nodes().forEach(Blade::powerOn);
                }
                case CCSD_KILLED -> victim.run("sh", "-c", "kill -s KILL $(cat /run/cluster/ccsd.pid)");
                case RGMANAGER_KILLED -> victim.run("sh", "-c", "kill -s KILL $(cat /run/cluster/rgmanager.pid)");
                case DISK_STALLS -> {
                    victim.run("touch", SlowDisk.STALLS);
                    Trouble.lasts(Trouble.SWITCH_OUTAGE);
                    victim.run("rm", "-f", SlowDisk.STALLS);
                }
            }
        }

        private void resumeExplainedDrains() {
            for (Blade node : cluster.nodes()) {
                String name = "node" + node.number();
                if (sh(node, "quorate status").contains(name + " is drained")) {
                    cluster.nodes().forEach(asked -> assertThat(sh(asked, "quorate status").replaceAll("\\s+", " "))
                            .contains("it may be unfit"));
                    sh(node, "quorate node resume " + name);
                }
            }
        }
    }
}
