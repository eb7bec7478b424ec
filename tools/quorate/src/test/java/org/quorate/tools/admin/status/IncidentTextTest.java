package org.quorate.tools.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Power;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.ServiceChanged.Step;
import org.quorate.event.DeviceKind;
import org.quorate.event.Trace;
import org.quorate.event.incident.Incident;

class IncidentTextTest {
    private final Scene scene = new Scene();

    private static ServiceChanged step(String service, Step step, String node) {
        return new ServiceChanged("service:" + service, step, node, false, step.ordinal(), "the agent's error");
    }

    private void n3LosesItsPower(List<String> services) {
        scene.at(3.4, new ClusterEvent.PowerAsked("n3", Power.OFF, DeviceKind.BOARD))
                .at(3.5, new NodeSuspected("n3", NodeSuspected.Sign.POWER_OFF, 3500, ""))
                .at(3.6, new ClusterEvent.NodeLost("n3", 5, true));
        services.forEach(service -> scene.at(3.6, step(service, Step.LOST, "n3")));
    }

    private void n3IsFenced(List<String> services) {
        scene.at(3.9, new ClusterEvent.FenceTried("n3", 1, "power", List.of("pdu"), DeviceKind.BOARD,
                        Power.OFF, true, 300, false, ""))
                .at(4, new ClusterEvent.NodeFenced("n3", "agent", "n1", 5));
        services.forEach(service -> scene.at(4.2, step(service, Step.STARTED, "n2")));
    }

    @Test
    void afterAFailoverTheScreenSaysWhatHappenedAndWhatIsLeftToDo() {
        n3LosesItsPower(List.of("web"));
        n3IsFenced(List.of("web"));
        scene.node("n3", "offline").service("web", "started", "n2");

        assertThat(scene.text()).startsWith("WARNING: n3 is not back after its fencing\n").endsWith("""
                web      started  n2

                Latest incident, at 13:36, 4 min ago:
                    n3 lost its power and was fenced.
                    web moved to n2, and was down for 4.2 s.
                    quorate node why n3 says more.

                What to do about n3:
                    Unless it is rebooting, make sure that it can reach every running node, and
                    switch it on; if it is up, run quorate start n3. If it is suspended, boot it
                    afresh; never resume it.
                    Meanwhile, quorum depends on n1, n2: one more failure there stops all
                    services.
                """);
        assertThat(scene.snapshot().json()).containsIgnoringWhitespaces("\"kind\": \"node-absent\"",
                "\"losses\": [{\"node\": \"n3\", \"cause\": \"power-lost\", \"fenced\": true, \"back\": false}]");
    }

    @Test
    void aFailoverThatIsUnderWayClaimsNoFencing() {
        n3LosesItsPower(List.of("web"));
        scene.node("n3", "lost").service("web", "started", "n3");

        assertThat(scene.text()).contains("Not started again so far: web.").doesNotContain("was fenced", "moved");
    }

    @Test
    void anEarlierIncidentIsNotCalledTheLatestDuringAFailover() {
        scene.at(0, step("web", Step.FAILED, "n1")).node("n3", "lost");

        assertThat(scene.text()).doesNotContain("Latest incident");
    }

    @Test
    void anEarlierLossDoesNotPassForTheNextOneOfThatNode() {
        n3LosesItsPower(List.of());
        n3IsFenced(List.of());
        scene.at(60, new ClusterEvent.NodeJoined("n3", 6));

        assertThat(scene.node("n3", "lost").text()).doesNotContain("Latest incident");
    }

    @Test
    void aBlackoutIsToldOnce() {
        List.of("n1", "n2", "n3").forEach(node -> scene.at(0, node, ClusterEvent.Noticed.of(Trace.RECORD_ENDED, "")));

        assertThat(scene.text()).containsOnlyOnce("All nodes went down together.").doesNotContain("was lost");
    }

    @Test
    void aNodeThatCameBackAndLeftIsNotCalledFenced() {
        n3LosesItsPower(List.of());
        n3IsFenced(List.of());
        scene.at(60, new ClusterEvent.NodeJoined("n3", 6));
        assertThat(scene.text()).startsWith("OK: ").contains("and was fenced. It is back.");

        scene.at(200, new ClusterEvent.NodeLeft("n3", 7)).node("n3", "offline");

        assertThat(scene.text()).startsWith("WARNING: n3 is not in the cluster\n").doesNotContain("It is back");
    }

    @Test
    void aMinorityDoesNotBlameTheOthers() {
        scene.at(10, new ClusterEvent.NodeLost("n2", 5, false)).at(10, new ClusterEvent.NodeLost("n3", 5, false))
                .node("n2", "lost").node("n3", "lost");

        assertThat(scene.text()).contains("Contact with n2 was lost.", "Contact with n3 was lost.");
    }

    @Test
    void aMinorityNamesTheServicesThatItHasStoppedOrLostSightOf() {
        scene.at(10, new ClusterEvent.NodeLost("n2", 5, false)).at(10, new ClusterEvent.NodeLost("n3", 5, false))
                .at(10.1, step("db", Step.LOST, "n2")).at(10.2, step("web", Step.STOPPING, "n1"))
                .node("n2", "lost").node("n3", "lost");

        assertThat(scene.text()).contains("Without quorum, the services here had to stop: web.\n",
                "Last seen on a node that is out of reach: db.\n").doesNotContain("Not started again");
    }

    @Test
    void manyOutagesTakeOneLine() {
        var services = IntStream.range(0, 1000).mapToObj(n -> "s" + n).toList();
        n3LosesItsPower(services);
        n3IsFenced(services);

        assertThat(scene.text()).contains(" and 997 more started again, each after at most 4.2 s.\n");
    }

    @Test
    void aFailedServiceIsNamedWithoutTheAgentsWords() {
        scene.at(0, step("web", Step.FAILED, "n1")).at(2, step("web", Step.STARTED, "n1"))
                .service("web", "started", "n1");

        assertThat(scene.text()).endsWith("""
                Latest incident, at 13:36, 4 min ago:
                    web failed on n1.
                    web started again on n1, after 2.0 s.
                    quorate service why web says more.
                """);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRecordThatHangsOrFailsIsLeftOut() {
        var hung = new CompletableFuture<Optional<Incident>>();
        try {
            assertThat(LatestFault.Query.begin(hung::join).result()).isEmpty();
            assertThat(LatestFault.Query.begin(() -> {
                throw new IllegalStateException("damaged");
            }).result()).isEmpty();
        } finally {
            hung.complete(Optional.empty());
        }
    }

    @Test
    void aSlowRecordIsAwaited() {
        n3LosesItsPower(List.of("web"));
        n3IsFenced(List.of("web"));
        var known = scene.node("n3", "offline").snapshot();
        var slow = new CompletableFuture<Optional<LatestFault>>()
                .completeOnTimeout(known.fault(), 400, TimeUnit.MILLISECONDS);

        assertThat(new LatestFault.Query(slow).result()).isPresent();
    }
}
