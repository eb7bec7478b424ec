package org.quorate.simulation.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ccsd.core.Candidate;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;

/** Whatever comes back in whatever order: of two configurations that were in force the later one stays so. */
class LaterAgreementTest {
    private static final Duration NOTICED = Duration.ofSeconds(5);
    private static final Duration SETTLED = Duration.ofSeconds(1);
    private static final Duration UPDATED = Duration.ofSeconds(6);
    private static final Duration LATER = Duration.ofSeconds(9);

    private static UpdateRun course(byte[] file, Consumer<ConfigurationCluster> change) {
        return new UpdateRun(1, file, _ -> { }).nobodyElse().with(change);
    }

    private static void after(ConfigurationCluster cluster, Duration time, Runnable change) {
        cluster.site().world().time().after(time, change);
    }

    /** The first two do not hear the third, and have noticed it. */
    private static List<ConfigurationNode> withoutTheThird(ConfigurationCluster cluster) {
        var away = new NodeId(3);
        var others = List.of(cluster.node(1), cluster.node(2));
        others.forEach(other -> {
            cluster.site().links().cut(away, other.machine().id());
            cluster.site().links().cut(other.machine().id(), away);
        });
        var time = cluster.site().world().time();
        time.runUntil(time.now().plus(NOTICED));
        return others;
    }

    private static void reconnectTheThird(ConfigurationCluster cluster) {
        var away = new NodeId(3);
        Stream.of(1, 2).map(NodeId::new).forEach(other -> {
            cluster.site().links().mend(away, other);
            cluster.site().links().mend(other, away);
        });
    }

    @Test
    void survivesARestartOfAllCcsdsThatHaveItWhileAnOlderMemberComesBack() {
        var course = course(Fixture.nodes(3), cluster -> {
            var others = withoutTheThird(cluster);
            after(cluster, UPDATED, () -> {
                others.forEach(other -> other.machine().process("ccsd").ifPresent(SimulatedProcess::end));
                reconnectTheThird(cluster);
            });
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.answers()).containsExactly("update from version 1 to 2 is in force on [n1, n2]");
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    @Test
    void survivesAPowerFailureOfAllThatHaveItWhileAnOlderMemberComesBack() {
        var course = course(Fixture.nodes(3), cluster -> {
            var others = withoutTheThird(cluster);
            after(cluster, UPDATED, () -> {
                others.forEach(other -> other.machine().powerOff());
                reconnectTheThird(cluster);
            });
            after(cluster, LATER, () -> others.forEach(other -> other.machine().powerOn()));
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    @ParameterizedTest(name = "node {0} has it")
    @ValueSource(ints = {1, 2})
    void laterAgreementReachesANodeStartedAlone(int having) {
        var course = course(Fixture.twoNodes(), cluster -> {
            var here = cluster.node(having).machine();
            var other = cluster.node(3 - having).machine();
            other.powerOff();
            var time = cluster.site().world().time();
            time.runUntil(time.now().plus(NOTICED));
            cluster.node(having).declareOff(other);
            time.runUntil(time.now().plus(SETTLED));
            if (having == 2) {
                cluster.node(2).update(new Candidate("sim", 2, "two"), _ -> { });
            }
            after(cluster, UPDATED, () -> {
                here.powerOff();
                other.powerOn();
            });
            after(cluster, LATER.plus(UPDATED), here::powerOn);
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    @Test
    void survivesAnEarlierAgreementInAnEpochWithAHigherNumber() {
        var course = course(Fixture.twoNodes(), cluster -> {
            var here = cluster.node(1).machine();
            var other = cluster.node(2).machine();
            other.powerOff();
            var time = cluster.site().world().time();
            time.runUntil(time.now().plus(NOTICED));
            cluster.node(1).declareOff(other);
            // Each restart of a daemon makes two epochs, of which the other node never hears.
            for (int restart = 0; restart < 20; restart++) {
                here.process("fenced").ifPresent(SimulatedProcess::end);
                time.runUntil(time.now().plus(NOTICED));
            }
            after(cluster, UPDATED, () -> {
                here.powerOff();
                other.powerOn();
            });
            after(cluster, LATER.plus(UPDATED), () -> cluster.node(2).declareOff(here));
            after(cluster, LATER.plus(LATER), () -> cluster.node(2).update(new Candidate("sim", 3, "three"), _ -> { }));
            after(cluster, LATER.plus(LATER).plus(UPDATED), here::powerOn);
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(3);
    }

    @Test
    void survivesANodeWithoutAnyAgreementThatStartsAlone() {
        var course = course(Fixture.twoNodes(), cluster -> {
            var here = cluster.node(1).machine();
            var other = cluster.node(2).machine();
            other.powerOff();
            var time = cluster.site().world().time();
            time.runUntil(time.now().plus(NOTICED));
            cluster.node(1).declareOff(other);
            time.runUntil(time.now().plus(SETTLED));
            after(cluster, UPDATED, () -> {
                here.powerOff();
                cluster.node(2).restore(new Candidate("sim", 1, "first"));
                other.powerOn();
            });
            after(cluster, LATER.plus(UPDATED), () -> cluster.node(2).declareOff(here));
            after(cluster, LATER.plus(LATER), here::powerOn);
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    @Test
    void neverActivatesAnUnfinishedEdit() {
        var edited = new Candidate("sim", 9, "unfinished");
        var course = course(Fixture.nodes(3), cluster -> {
            after(cluster, NOTICED, () -> cluster.node(3).edit(edited));
            after(cluster, UPDATED, () -> machines(cluster).forEach(Machine::powerOff));
            after(cluster, LATER, () -> {
                machines(cluster).forEach(Machine::powerOn);
                assertThat(cluster.node(3).onDisk()).as("is kept").contains(edited);
            });
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    @ParameterizedTest(name = "on {0} nodes")
    @ValueSource(ints = {1, 2, 3})
    void activatesAFileCopiedToAStoppedCluster(int nodes) {
        var wanted = new Candidate("sim", 9, "wanted");
        var course = course(Fixture.nodes(3), cluster -> {
            after(cluster, UPDATED, () -> machines(cluster).forEach(Machine::powerOff));
            after(cluster, LATER, () -> {
                cluster.nodes().stream().limit(nodes).forEach(node -> node.edit(wanted));
                machines(cluster).forEach(Machine::powerOn);
            });
        });
        // It takes force on the first node before there is quorum, as whoever put it there wants it.
        assertThat(course.run()).hasValueSatisfying(line -> assertThat(line).startsWith("version 9 took force on"));
    }

    @ParameterizedTest(name = "node {0}")
    @ValueSource(ints = {1, 2, 3})
    void anOutdatedCopyOfTheWholeDiskOfOneNodeIsNotFollowed(int node) {
        var first = new Candidate("sim", 1, "first");
        var course = course(Fixture.nodes(3), cluster -> {
            after(cluster, UPDATED, () -> machines(cluster).forEach(Machine::powerOff));
            after(cluster, LATER, () -> {
                cluster.node(node).restore(first);
                machines(cluster).forEach(Machine::powerOn);
            });
        });
        assertThat(course.run()).isEmpty();
        assertThat(course.outcome().version()).isEqualTo(2);
    }

    private static List<Machine> machines(ConfigurationCluster cluster) {
        return cluster.nodes().stream().map(ConfigurationNode::machine).toList();
    }
}
