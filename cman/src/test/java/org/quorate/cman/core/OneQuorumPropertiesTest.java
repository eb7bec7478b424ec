package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.testing.Sample;
import org.quorate.time.Moment;

/**
 * Two partitions never act under records at once, whatever administrators say and whenever: the network falls apart,
 * and before anybody notices, nodes restart, leave to be removed, and get other votes.
 */
class OneQuorumPropertiesTest {
    private static final int NODES = 5;
    private static final int STEPS = 60;

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final Map<Integer, Long> remembered = new HashMap<>();
    /** Which part of the network each node is in. */
    private final TreeMap<Integer, Integer> parts = new TreeMap<>();
    private final List<String> course = new ArrayList<>();
    /** Until when each node that has announced a {@link StrayViewWait} may keep its last epoch. */
    private final Map<Integer, Moment> waitsUntil = new HashMap<>();
    private int version = 1;
    private int expected = NODES;

    static LongStream seeds() {
        long first = Long.getLong("quorate.first", 0);
        return LongStream.range(first,
                first + Sample.of(Long.getLong("quorate.seeds", 70) * Long.getLong("quorate.factor", 1)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void twoPartitionsAreNeverQuorateAtOnce(long seed) {
        var random = new Random(seed);
        cluster.overtake(random);
        IntStream.rangeClosed(1, NODES).forEach(this::start);
        notice();
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(6)) {
                case 0, 1 -> fallApart(random);
                case 2 -> {
                    cluster.heal();
                    parts.replaceAll((_, _) -> 0);
                }
                case 3 -> restart(1 + random.nextInt(NODES));
                default -> { }
            }
            if (random.nextInt(3) == 0) {
                say(random);
                cluster.settle();
                cluster.pass(Duration.ofMillis(random.nextInt(3000)));
            }
            if (random.nextInt(4) > 0) {
                notice();
            }
        }
    }

    private void start(int number) {
        int version = this.version;
        var settings = SimulatedCluster.settings(version, NODES, s -> with(s, version, expected));
        cluster.start(number, number, "AMHA", settings, remembered.getOrDefault(number, 0L));
        parts.putIfAbsent(number, 0);
        for (int other : parts.keySet()) {
            connect(number, other);
        }
    }

    private static Settings with(Settings s, int version, int expected) {
        return new Settings(version, s.nodes(), s.votes(), expected, s.twoNode(), s.cleanStart(), s.shutdownTimeout(),
                s.devicePoll(), s.exchangeRetry(), s.silence(), s.waitForAll(), s.disk(), false, s.watchdog(), false,
                s.storage());
    }

    private void connect(int one, int other) {
        if (!parts.get(one).equals(parts.get(other))) {
            cluster.cut(one, other);
            cluster.cut(other, one);
        }
    }

    private void restart(int number) {
        if (cluster.node(number) != null) {
            cluster.crash(number);
        }
        start(number);
    }

    private void fallApart(Random random) {
        cluster.heal();
        parts.replaceAll((_, _) -> random.nextInt(2));
        parts.keySet().forEach(one -> parts.keySet().forEach(other -> connect(one, other)));
    }

    /** Somebody says something on a node that is quorate, as far as it knows. */
    private void say(Random random) {
        var quorate = new ArrayList<>(cluster.nodes().values().stream()
                .filter(n -> n.membership.epoch().quorate())
                .map(n -> n.number)
                .toList());
        if (quorate.isEmpty()) {
            return;
        }
        Collections.shuffle(quorate, random);
        int node = quorate.getFirst();
        switch (random.nextInt(4)) {
            case 0 -> cluster.ask(node, 1, new CmanRequest.Leave(false, true));
            case 1 -> cluster.ask(node, 1, new CmanRequest.SetExpectedVotes(
                    cluster.node(node).membership.epoch().votes()));
            case 2 -> cluster.ask(node, 1, new CmanRequest.SetVotes("node" + node, 1 + random.nextInt(3)));
            default -> cluster.ask(node, 1, new CmanRequest.Leave(false, false));
        }
    }

    /** Each part of the network has its view. */
    private void notice() {
        for (int part = 0; part < 2; part++) {
            int which = part;
            var members = cluster.nodes().keySet().stream().filter(n -> parts.get(n) == which).toList();
            if (!members.isEmpty()) {
                cluster.view(members);
            }
        }
        cluster.settle();
        check();
    }

    /** Such a node has as long to notice as a silence would give it. Nothing that it holds is given away. */
    private boolean waitsAsVictim(int number) {
        long own = cluster.node(number).membership.epoch().number();
        var later = cluster.nodes().values().stream().map(n -> n.membership.epoch())
                .filter(epoch -> epoch.quorate() && epoch.number() > own).toList();
        return waitsUntil.containsKey(number) && cluster.now().isBefore(waitsUntil.get(number)) && !later.isEmpty()
                && later.stream().allMatch(epoch -> epoch.isVictim(new NodeId(number)));
    }

    private void check() {
        for (var told : cluster.told()) {
            if (!told.effect().line().isEmpty()) {
                course.add(told.node() + ": " + told.effect().line());
            }
            if (told.effect() instanceof MembershipEffect.RememberEpoch(var epoch)) {
                remembered.put(told.node(), epoch);
                waitsUntil.remove(told.node());
            }
            if (told.effect() instanceof MembershipEffect.WakeAt(var end, MembershipEvent.StrayViewOverdue())) {
                waitsUntil.put(told.node(), end);
            }
        }
        List<Epoch> quorate = cluster.nodes().values().stream()
                .filter(n -> !waitsAsVictim(n.number))
                .map(n -> n.membership.epoch())
                .filter(epoch -> epoch.quorate() && !epoch.takeover().underWay())
                .toList();
        for (var one : quorate) {
            for (var other : quorate) {
                assertThat(one.names()).as("quorate beside " + other.names() + " after\n" + String.join("\n", course))
                        .containsAnyElementsOf(other.names());
            }
        }
    }
}
