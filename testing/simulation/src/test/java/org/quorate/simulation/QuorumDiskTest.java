package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.disk.SimulatedDisk;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.testing.Sample;

/** Whole clusters with a quorum disk. */
class QuorumDiskTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final Duration FORMING = Duration.ofSeconds(40);
    private static final int SEEDS_PER_CASE = 3;

    /** The latest epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> epochs = new TreeMap<>();
    /** The nodes that have been inquorate or without power since the fault, once for each time. */
    private final List<NodeId> inquorate = new ArrayList<>();
    private final List<NodeId> poweredOff = new ArrayList<>();
    private NodeId master;

    @Test
    void theSameSeedGivesTheSameRun() {
        assertThat(QuorumDiskScenario.of(3).run(FORMING)).isEqualTo(QuorumDiskScenario.of(3).run(FORMING));
    }

    /** Nodes are given by position: 0 is the disk's master, the others follow by id. */
    @ParameterizedTest(name = "{0} nodes: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | disk votes | lasting faults              | survivors
          two   | 1          | dead 0                      | 1
          two   | 1          | dead 1                      | 0
          two   | 1          | cmand-killed 0              | 1
          two   | 1          | cmand-hangs 0               | 1
          two   | 1          | cmand-hangs 1               | 0
          two   | 1          | shut-down 0                 | 1
          two   | 1          | cut 0, lower-score 1        | 0
          two   | 1          | cut 0, lower-score 0        | 1
          two   | 1          | cut 0, no-score 0           | 1
          two   | 1          | cut 0, HANGING_WRITES 0     | 1
          two   | 1          | no-score 01                 | 01
          two   | 1          | HANGING_READS 0             | 1
          two   | 1          | FAILING_READS 0             | 1
          two   | 1          | LOST_WRITES 0               | 1
          two   | 1          | FAILING_WRITES 1            | 0
          three | 2          | dead 01                     | 2
          three | 2          | cut 0                       | 12
          three | 2          | cut 2, lower-score 01       | 2
          three | 2          | HANGING_WRITES 012          | 012
          five  | 4          | dead 0123                   | 4
          five  | 1          | cut 01, lower-score 234     | 234
        """)
    void survivorsNeverLoseQuorumAndACutOffNodeIsFencedOnce(String nodes, int votes, String faults, String survivors) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + Sample.of(SEEDS_PER_CASE); seed++) {
            var expected = new ArrayList<NodeId>();
            QuorumDiskScenario.withoutFaults(seed, nodes + "-nodes.conf", "votes='" + votes + "'")
                    .with(site -> site.world().watch(this::record))
                    .leftToItselfAfter(site -> {
                        // Otherwise the simulated group can take a cut-off node back in, which JGroups cannot.
                        site.group().judgeSilenceLocally();
                        inquorate.clear();
                        poweredOff.clear();
                        at(site, survivors).forEach(node -> expected.add(node.machine().id()));
                        for (var fault : faults.split(", ")) {
                            inject(site, fault.split(" ")[0], at(site, fault.split(" ")[1]));
                        }
                    }, _ -> expected.stream().filter(node -> !hasRecovered(node))
                            .map(node -> "node " + node + " is left in " + epochs.get(node)).findFirst())
                    .run(FORMING);
            assertThat(inquorate).as("inquorate, seed %d", seed).doesNotContainAnyElementsOf(expected);
            assertThat(poweredOff).as("powered off, seed %d", seed).doesNotContainAnyElementsOf(expected);
            // Not so a node that reboots itself for its score, or that is back before its last start has left the view.
            if (faults.contains("cut") && !faults.contains("no-score")) {
                assertThat(poweredOff).as("powered off, seed %d", seed).doesNotHaveDuplicates();
            }
        }
    }

    private boolean hasRecovered(NodeId node) {
        var epoch = epochs.getOrDefault(node, Epoch.NONE);
        return epoch.quorate() && epoch.victims().stream().map(Victim::id).allMatch(poweredOff::contains);
    }

    private void record(WorldEvent event) {
        if (event instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            epochs.put(node, epoch);
            if (!epoch.quorate()) {
                inquorate.add(node);
            }
        } else if (event instanceof WorldEvent.CmandEnded(var node)) {
            epochs.remove(node);
        } else if (event instanceof WorldEvent.PoweredOff(var node)) {
            poweredOff.add(node);
        } else if (event instanceof WorldEvent.DiskVotesLeased lease && lease.now().isBefore(lease.until())) {
            master = lease.node();
        }
    }

    private List<SimulatedNode> at(Site site, String positions) {
        var ordered = Stream.concat(Stream.of(site.node(master)), site.nodes().stream()).distinct().toList();
        return positions.chars().mapToObj(digit -> ordered.get(digit - '0')).toList();
    }

    private static void inject(Site site, String fault, List<SimulatedNode> nodes) {
        for (var node : nodes) {
            var machine = node.machine();
            switch (fault) {
                case "dead" -> machine.dismantle();
                case "cmand-killed" -> machine.process("cmand").orElseThrow().end();
                case "cmand-hangs" -> machine.process("cmand").orElseThrow().hangCore(true);
                case "shut-down" -> node.shutDown(Duration.ofSeconds(30));
                case "lower-score" -> node.failingHeuristics().add(QuorumDiskScenario.MINOR_HEURISTIC);
                case "no-score" -> node.failingHeuristics().add(QuorumDiskScenario.VITAL_HEURISTIC);
                case "cut" -> site.nodes().stream().filter(other -> !nodes.contains(other)).forEach(other -> {
                    site.links().cut(machine.id(), other.machine().id());
                    site.links().cut(other.machine().id(), machine.id());
                });
                default -> site.disk().orElseThrow().breakPath(machine.id(), SimulatedDisk.Defect.valueOf(fault));
            }
        }
    }
}
