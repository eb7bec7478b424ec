package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.world.SimulatedProcess;

/** A daemon is silent while its node's heartbeats go on. The token timeout is the default one. */
class SilentDaemonsTest {
    private static final String DB = "service:db";

    private static void play(String fixture, Consumer<Script> steps) {
        Script.play(Simulation.text(fixture).replaceFirst("<totem[^>]*/>", ""), script -> {
            script.withoutLockUsers();
            script.startAll();
            steps.accept(script);
        });
    }

    private static List<Integer> fenced(Script script) {
        return script.site().nodes().stream().map(SimulatedNode::machine)
                .filter(machine -> !machine.isOn() || machine.boots() > 1).map(one -> one.id().number()).toList();
    }

    @ParameterizedTest(name = "{0}, node {1}")
    @CsvSource({"two-nodes.conf, 1", "two-nodes.conf, 2", "three-nodes.conf, 1", "three-nodes.conf, 3"})
    void theSuccessorOfAManagerRecoversItsServices(String fixture, int node) {
        play(fixture, script -> {
            script.place(DB, node);
            var hung = script.process(node, "rgmanager");
            hung.pause();
            script.kill(DB, "script:db", node);
            script.runFor(29);
            assertThat(hung.isAlive()).isTrue();

            script.await("db runs again", 15, () -> script.site().resources().all().contains("script:db"));
            assertThat(fenced(script)).isEmpty();
        });
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"two-nodes.conf, rgmanager", "two-nodes.conf, fenced", "three-nodes.conf, rgmanager"})
    void isRestartedSoonerIfAFailoverWaits(String fixture, String daemon) {
        play(fixture, script -> {
            script.place(DB, 2);
            var hung = script.process(1, daemon);
            hung.pause();
            script.node(2).machine().dismantle();

            script.await("its restart", 20, () -> !hung.isAlive());
            script.await("db runs again", () -> script.site().resources().all().contains("script:db"));
            assertThat(fenced(script)).containsExactly(2);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-nodes.conf", "three-nodes.conf"})
    void aLockDaemonThatNobodyNeedsCostsItsNodeAfterTwoMinutes(String fixture) {
        play(fixture, script -> {
            var hung = script.process(2, "dlmd");
            hung.pause();
            script.runFor(119);
            assertThat(script.node(2).cmand()).isPresent();
            assertThat(hung.isAlive()).isTrue();

            script.await("its removal", 5, () -> script.node(2).cmand().isEmpty());
            script.await("its fencing", () -> fenced(script).equals(List.of(2)));
        });
    }

    @Test
    void theLastManagersKeepWhatTheyKnowForTwoMinutes() {
        play("two-nodes.conf", script -> {
            var hung = List.of(script.process(1, "rgmanager"), script.process(2, "rgmanager"));
            hung.forEach(SimulatedProcess::pause);
            script.runFor(119);
            assertThat(hung).allMatch(SimulatedProcess::isAlive);

            script.await("their restart", 10, () -> hung.stream().noneMatch(SimulatedProcess::isAlive));
            assertThat(fenced(script)).isEmpty();
        });
    }

    @Test
    void aLockDaemonThatHoldsUpAStartCostsItsNodeSoon() {
        play("three-nodes.conf", script -> {
            script.place(DB, 1);
            script.process(2, "dlmd").pause();
            script.ask(1, ServiceRequest.RELOCATE, DB, 2);

            script.await("its removal", 20, () -> script.node(2).cmand().isEmpty());
        });
    }

    @ParameterizedTest(name = "{0}, {1} nodes")
    @CsvSource({"two-nodes.conf, 2, 0", "three-nodes.conf, 2, 0", "three-nodes.conf, 3, 0", "five-nodes.conf, 3, 0",
        "five-nodes.conf, 2, 2"})
    void nodesAreRemovedOnlyIfTheRestKeepsQuorum(String fixture, int silent, int removed) {
        play(fixture, script -> {
            var cmands = IntStream.rangeClosed(1, silent).mapToObj(node -> script.process(node, "cmand")).toList();
            IntStream.rangeClosed(1, silent).forEach(node -> script.process(node, "dlmd").pause());
            script.runFor(300);

            assertThat(cmands).filteredOn(cmand -> !cmand.isAlive()).hasSize(removed);
        });
    }

    @Test
    void aManagerWhoseSuccessorsHangTooCostsItsNode() {
        play("three-nodes.conf", script -> {
            script.node(3).machine().hangs("rgmanager", Duration.ofSeconds(2));
            script.runFor(180);
            assertThat(fenced(script)).isEmpty();

            script.await("its fencing", 30, () -> fenced(script).equals(List.of(3)));
        });
    }

    @Test
    void aManagerWithoutASuccessorCostsItsNode() {
        play("three-nodes.conf", script -> {
            script.place(DB, 3);
            script.process(3, "rgmanager").pause();
            script.node(3).stopManager(true);
            script.runFor(119);
            assertThat(fenced(script)).isEmpty();

            script.await("its fencing", 20, () -> fenced(script).equals(List.of(3)));
        });
    }

    @Test
    void isNoticedWhileEpochsKeepChanging() {
        play("three-nodes.conf", script -> {
            var hung = script.process(3, "rgmanager");
            hung.pause();
            for (int epochs = 0; epochs < 5; epochs++) {
                script.process(2, "fenced").end();
                script.runFor(8);
            }

            assertThat(hung.isAlive()).isFalse();
        });
    }
}
