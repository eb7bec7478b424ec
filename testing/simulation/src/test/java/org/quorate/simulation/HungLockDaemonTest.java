package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.ServiceLocks;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.FencedBeforeRecovered;
import org.quorate.simulation.invariant.NoTwoHolders;
import org.quorate.simulation.world.WorldEvent;

/**
 * A dlmd hangs, or is not heard by other dlmds, while its node's heartbeats go on: its node is taken out, and the
 * others go on. Programs keep asking for locks.
 */
class HungLockDaemonTest {
    private static final Duration BEGIN = Duration.ofSeconds(60);
    private static final Duration TIME = Duration.ofMinutes(2);
    private static final Pattern KILLING = Pattern.compile("dlmd (?:killing|on(?=.* is fenced now)) (\\w+)");

    /** The nodes that were removed for their dlmd. */
    private final SortedSet<String> killed = new TreeSet<>();
    /** Why nobody was, though somebody hung. */
    private final List<String> spared = new ArrayList<>();

    private void run(String conf, Consumer<Site> fault) {
        Simulation.of(1, conf).servicesLeftAlone()
                .always(new NoTwoHolders(), new FencedBeforeRecovered(ServiceLocks::resourceOf))
                .eventually(new EveryServiceRuns())
                .tracedTo(line -> {
                    KILLING.matcher(line).results().forEach(found -> killed.add(found.group(1)));
                    if (line.contains("would lose quorum")) {
                        spared.add(line);
                    }
                })
                .with(site -> site.strike(BEGIN, () -> fault.accept(site))).run(TIME);
    }

    private static void stop(Site site, int node, Duration lasting) {
        var process = site.world().machine(new NodeId(node)).process("dlmd").orElseThrow();
        process.pause();
        site.world().time().after(lasting, process::resume);
    }

    private static void hang(Site site, int node) {
        stop(site, node, Duration.ofDays(1));
    }

    private static void block(Site site, int from, int to) {
        site.world().firewall().close("dlmd", new NodeId(from), new NodeId(to));
    }

    @ParameterizedTest(name = "{0}, dlmd of node {1}")
    @CsvSource({"two-nodes.conf, 1", "two-nodes.conf, 2", "three-nodes.conf, 1", "three-nodes.conf, 3",
        "five-nodes.conf, 4"})
    void aNodeWhoseLockDaemonHangsIsKilled(String conf, int node) {
        run(conf, site -> hang(site, node));
        assertThat(killed).containsExactly("node" + node);
    }

    @Test
    void servicesOfAFailedNodeRunAgainThoughALockDaemonHangsElsewhere() {
        run("five-nodes.conf", site -> {
            site.world().machine(new NodeId(2)).powerOff();
            hang(site, 3);
        });
        assertThat(killed).containsExactly("node3");
    }

    @Test
    void aNodeWhoseLockDaemonIsSlowIsNotKilled() {
        run("three-nodes.conf", site -> {
            for (int i = 0; i < 8; i++) {
                site.world().time().after(Duration.ofSeconds(4 * i), () -> stop(site, 2, Duration.ofMillis(3500)));
            }
        });
        assertThat(killed).isEmpty();
    }

    @Test
    void removesOneOfTwoDisconnectedLockDaemons() {
        run("two-nodes.conf", site -> {
            block(site, 1, 2);
            block(site, 2, 1);
            site.world().time().after(Duration.ofSeconds(20), () -> {
                site.world().firewall().open("dlmd", new NodeId(1), new NodeId(2));
                site.world().firewall().open("dlmd", new NodeId(2), new NodeId(1));
            });
        });
        assertThat(killed).isNotEmpty().containsOnly("node2");
    }

    @ParameterizedTest(name = "from {0} to {1}")
    @CsvSource({"1, 3", "3, 1", "4, 2"})
    void aConnectionThatDoesNotComeThroughCostsOneNode(int from, int to) {
        run("five-nodes.conf", site -> {
            block(site, from, to);
            site.world().time().after(Duration.ofSeconds(10), () ->
                    site.world().machine(new NodeId(5)).process("cmand").orElseThrow().end());
            site.world().time().after(Duration.ofSeconds(25), () ->
                    site.world().firewall().open("dlmd", new NodeId(from), new NodeId(to)));
        });
        assertThat(killed).isNotEmpty().containsOnly("node" + Math.max(from, to));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void onlyTheNodeBehindAFirewallIsKilled(int node) {
        run("five-nodes.conf", site -> IntStream.rangeClosed(1, 5).filter(other -> other != node).forEach(other -> {
            block(site, other, node);
            site.world().time().after(Duration.ofSeconds(20), () ->
                    site.world().firewall().open("dlmd", new NodeId(other), new NodeId(node)));
        }));

        assertThat(killed).containsExactly("node" + node);
    }

    @Test
    void keepsANodeThatQuorumNeeds() {
        run("three-nodes.conf", site -> {
            site.node(new NodeId(1)).shutDown(Duration.ofSeconds(30));
            site.world().watch(event -> {
                if (event.equals(new WorldEvent.CmandEnded(new NodeId(1)))) {
                    site.world().time().after(Duration.ofSeconds(1), () -> stop(site, 3, Duration.ofSeconds(14)));
                }
            });
        });
        assertThat(killed).isEmpty();
        assertThat(spared).isNotEmpty().first().asString().contains("dlmd on node3", "reboot node3");
    }
}
