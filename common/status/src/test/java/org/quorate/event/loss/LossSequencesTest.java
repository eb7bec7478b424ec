package org.quorate.event.loss;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.DeviceKind;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.event.incident.History;
import org.quorate.event.incident.Incident;
import org.quorate.protocol.ccs.NodeEvents;
import org.quorate.testing.Sample;

/**
 * A pair meets seeded faults one after the other, each soon after the return from the last, and its clocks are set
 * between them. The records are written as the daemons write them. Each loss must be told with its cause and time.
 */
class LossSequencesTest {
    private static final List<String> NODES = List.of("a", "b");
    private static final List<Duration> STEPS = List.of(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(20),
            Duration.ofDays(1), Duration.ofDays(365));

    private final Map<String, List<Recorded>> records = new TreeMap<>();
    /** By how much each node's clock is ahead. */
    private final Map<String, Long> ahead = new TreeMap<>();
    private long trueMillis;
    private long epoch;

    @Test
    void eachLossHasItsOwnIncidentCauseAndTime() {
        long first = Long.getLong("quorate.first", 0);
        for (long seed = first; seed < first + Sample.of(2000); seed++) {
            play(seed, new Random(seed * 7919));
        }
    }

    private void play(long seed, Random random) {
        trueMillis = 1_900_000_000_000L;
        NODES.forEach(node -> records.put(node, new ArrayList<>()));
        var steps = new ArrayList<>(STEPS);
        Collections.shuffle(steps, random);
        for (int faults = 1; faults <= steps.size(); faults++) {
            long step = steps.get(faults - 1).toMillis();
            NODES.forEach(node -> ahead.put(node, step));
            // Two faults at the same reading of the clock could not be told apart.
            trueMillis += random.nextBoolean() ? random.nextInt(20_000, 60_000) : random.nextInt(1_800_000, 7_200_000);
            String victim = NODES.get(random.nextInt(2));
            long lostMillis = trueMillis + step;
            var cause = List.of(Cause.ALL_DOWN, Cause.POWER_LOST, Cause.DAEMON_FAILED).get(random.nextInt(3));
            if (cause == Cause.ALL_DOWN) {
                blackout(random);
            } else {
                lose(victim, cause);
            }

            var history = History.of(NODES.stream()
                    .map(node -> new NodeEvents(node, "", 0, 1, EventBytes.of(records.get(node)))).toList(),
                    trueMillis + (random.nextBoolean() ? step : 0) + 1000);

            var loss = NodeLoss.latest(history, victim).orElseThrow();
            String story = "seed " + seed + ", clocks ahead by " + steps.subList(0, faults);
            assertThat(loss.cause()).as(story).isEqualTo(cause);
            assertThat(loss.atMillis() - lostMillis).as(story).isBetween(-2000L, 2000L);
            assertThat(loss.back()).as(story).isTrue();
            assertThat(history.incidents()).as(story).filteredOn(Incident::isFault).hasSize(faults);
        }
    }

    private void write(List<String> nodes, long agoMillis, ClusterEvent event) {
        nodes.forEach(node -> records.get(node).add(
                new Recorded(node, trueMillis - agoMillis + ahead.get(node), event)));
    }

    private void boot(String node, long downMillis) {
        write(List.of(node), downMillis, new Noticed(Trace.RECORD_ENDED, 15_000, false, List.of(), ""));
        write(List.of(node), 5000, Noticed.of(Trace.BOOTED, ""));
        write(List.of(node), 0, new ClusterEvent.DaemonStarted("cmand", "0.7.0", Long.toString(trueMillis)));
    }

    /** Only the node that has started later is recorded as joining. */
    private void blackout(Random random) {
        trueMillis += 40_000;
        NODES.forEach(node -> boot(node, 40_000 + random.nextInt(1500)));
        trueMillis += 1000;
        write(NODES, 0, new ClusterEvent.NodeJoined(NODES.get(random.nextInt(2)), ++epoch));
        write(NODES, 0, new ClusterEvent.QuorumChanged(true, 2, 1, NODES, epoch));
    }

    private void lose(String victim, Cause cause) {
        var other = NODES.stream().filter(node -> !node.equals(victim)).toList();
        trueMillis += 1000;
        if (cause == Cause.POWER_LOST) {
            write(other, 50, new ClusterEvent.PowerAsked(victim, ClusterEvent.Power.OFF, DeviceKind.BOARD));
        }
        write(other, 0, new NodeSuspected(victim, cause == Cause.POWER_LOST ? NodeSuspected.Sign.POWER_OFF
                : NodeSuspected.Sign.PROCESS_GONE, cause == Cause.POWER_LOST ? 1000 : 0, ""));
        write(other, 0, new ClusterEvent.NodeLost(victim, ++epoch, true));
        trueMillis += 500;
        write(other, 0, new ClusterEvent.NodeFenced(victim, "agent", other.getFirst(), epoch));
        trueMillis += 30_000;
        boot(victim, 31_600);
        trueMillis += 1000;
        write(NODES, 0, new ClusterEvent.NodeJoined(victim, ++epoch));
        write(List.of(victim), 0, new ClusterEvent.QuorumChanged(true, 2, 1, NODES, epoch));
    }
}
