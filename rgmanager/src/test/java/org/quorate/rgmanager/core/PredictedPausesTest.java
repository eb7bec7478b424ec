package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Supervision;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.prediction.ServicePrediction;

/** Predictions about hands-off nodes, frozen services and single resources. a and db run on n1, and b on n2. */
class PredictedPausesTest {
    private static final String SERVICES = """
            <failoverdomains>
              <failoverdomain name='first1' ordered='1'>
                <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n3' priority='2'/>
              </failoverdomain>
              <failoverdomain name='only2' restricted='1'><failoverdomainnode name='n2'/></failoverdomain>
            </failoverdomains>
            <service name='a' domain='first1'><ip address='10.0.0.1'><script name='app'/></ip></service>
            <service name='b' domain='only2'><ip address='10.0.0.2'/></service>
            <service name='db' instances='all'><db name='pg'/><primary><ip address='10.0.0.3'/></primary></service>""";

    private final ServiceWorld cluster = new ServiceWorld(false, SERVICES);

    PredictedPausesTest() {
        cluster.pass(30);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.pass(20);
    }

    /** Steps such as {@code HANDS_OFF - n1; UNMANAGE a - app}: the action, a service, a node and a resource. */
    private static List<Plan.Step> steps(String text) {
        return Stream.of(text.split(";")).filter(step -> !step.equals("-"))
                .map(step -> (step.strip() + " - - -").replace("-", "").split(" ", -1))
                .map(words -> new Plan.Step(Plan.Action.valueOf(words[0]), words[1], words[2], words[3])).toList();
    }

    private void take(String steps) {
        for (var step : steps(steps)) {
            switch (step.message(step.node().isEmpty() ? 0 : Integer.parseInt(step.node().substring(1)))) {
                case Plan.Message.Request(var act) -> cluster.ask(act);
                case Plan.Message.Order(var order) -> cluster.order(order);
            }
            cluster.pass(10);
        }
    }

    private Preview preview(String steps) {
        return cluster.preview(Optional.empty(), steps(steps), Map.of());
    }

    private List<Outcome> predict(ServiceModel.Loss loss) {
        return new ServicePrediction(cluster.world.configuration(),
                ServiceWorld.snapshotIn(cluster.ask(new RgRequest.SnapshotQuery())), Optional.empty(), Map.of())
                .after(loss);
    }

    private static String inShort(Supervision pause) {
        return (pause.paused() ? "+" : "-") + pause.service().text().replace("service:", "")
                + (pause.name().isEmpty() ? "" : "/" + pause.name());
    }

    @ParameterizedTest(name = "{1} after {0}")
    @CsvSource(delimiter = '|', textBlock = """
        # before                 | order            | the pauses that begin and end
        -                        | HANDS_OFF - n1   | +a +db +db/n1
        -                        | HANDS_OFF - n3   | +db/n3
        FREEZE a                 | HANDS_OFF        | +b +db +db/n1 +db/n2 +db/n3
        HANDS_OFF                | HANDS_ON - n2    | -b -db/n2
        FREEZE a; HANDS_OFF - n1 | HANDS_ON         | -db -db/n1
        -                        | FREEZE b         | +b
        FREEZE b                 | UNFREEZE b       | -b
        -                        | UNMANAGE a - app | +a/ip:10.0.0.1/script:app
        UNMANAGE a - app         | MANAGE a - app   | -a/ip:10.0.0.1/script:app
        """)
    void namesThePausesThatBeginAndEnd(String before, String order, String pauses) {
        take(before);
        var preview = preview(order);

        assertThat(preview.remarks()).isEmpty();
        assertThat(preview.services()).noneMatch(ServiceChange::interrupts);
        assertThat(preview.pauses()).map(PredictedPausesTest::inShort).containsExactlyInAnyOrder(pauses.split(" "));
    }

    @Test
    void resumeStrandsAServiceThatWasBannedDuringThePause() {
        take("HANDS_OFF; BAN b n2");
        assertThat(preview("HANDS_ON").services()).filteredOn(Preview::strands).map(one -> one.service().text())
                .containsExactly("service:b");

        take("HANDS_ON");
        assertThat(cluster.nodeOf("b")).isZero();
    }

    @Test
    void restartOfAResourceNamesThoseNestedInIt() {
        assertThat(preview("RESTART_RESOURCE a - 10.0.0.1").services().getFirst()).matches(ServiceChange::interrupts)
                .satisfies(a -> assertThat(a.resources()).map(one -> one.deed() + " " + one.resource()).containsExactly(
                        "RESTART service:a/ip:10.0.0.1/script:app", "RESTART service:a/ip:10.0.0.1"));
    }

    @Test
    void restartOfAnUnmanagedResourceWouldFail() {
        take("UNMANAGE a - app");
        var preview = preview("RESTART_RESOURCE a - app");

        assertThat(preview.services()).noneMatch(ServiceChange::interrupts);
        assertThat(preview.remarks()).singleElement().asString().contains("would fail: script:app is unmanaged");
    }

    @Test
    void rollingRestartEndsWithThePrimaryOnAnotherNode() {
        var preview = preview("RESTART db n2; RESTART db n3; RELOCATE db; RESTART db n1");

        assertThat(preview.remarks()).isEmpty();
        assertThat(preview.services().getLast().why()).containsPattern("it moves to n[23]");
    }

    @Test
    void pauseWithAnAbsentNodeSaysThatTheDaemonsCannotStop() {
        cluster.world.node(3).staysOff = true;
        cluster.world.node(3).crash();
        cluster.pass(40);

        assertThat(preview("HANDS_OFF - n1").remarks()).singleElement().asString()
                .startsWith("the daemons of n1 cannot stop under its services until rgmanager on n3");

        take("HANDS_OFF - n1");
        assertThat(predict(new ServiceModel.Loss(List.of("n2"), List.of(), false, false))).allMatch(Outcome::goesDown);
    }

    @ParameterizedTest(name = "{2} {1} after {0}")
    @CsvSource(delimiter = '|', textBlock = """
        # before       | nodes    | how      | quorate | a; b; db with its instances
        HANDS_OFF - n1 | n2 n3    | fail     | false   | unattended n1; stops; unattended n1 n1
        HANDS_OFF - n2 | n1 n3    | fail     | false   | stops; unattended n2; stops n2
        HANDS_OFF - n1 | n1 n2    | fail     | false   | stops; stops; stops
        FREEZE a       | n2 n3    | fail     | false   | stops; stops; stops
        HANDS_OFF      | n1 n2 n3 | shutdown | false   | stops; stops; stops
        HANDS_OFF - n1 | n1       | shutdown | true    | stops; stays n2; stops n2 n3
        """)
    void theServicesOfAHandsOffNodeRunWhileItsMachineIsOn(String before, String nodes, String how, boolean quorate,
            String expected) {
        take(before);
        var outcomes = predict(new ServiceModel.Loss(List.of(nodes.split(" ")), List.of(), quorate,
                !how.equals("fail")));

        assertThat(outcomes.stream().map(one -> Stream.of(List.of(one.runsUnattended() ? "unattended" : one.fate()),
                        one.to(), one.instances()).flatMap(List::stream).collect(Collectors.joining(" "))))
                .containsExactly(expected.split("; "));
    }

    @Test
    void aHandsOffNodeWithoutQuorumDoesWhatWasPredicted() {
        cluster.order(new ServiceOrder.HandsOff(1));
        cluster.pass(10);
        var outcome = predict(new ServiceModel.Loss(List.of("n2", "n3"), List.of(), false, false)).getFirst();
        Stream.of(2, 3).map(cluster.world::node).forEach(node -> {
            node.staysOff = true;
            node.crash();
        });
        cluster.pass(90);

        assertThat(cluster.world.story).anyMatch(line -> line.contains("Quorum Dissolved"));
        assertThat(outcome.to()).containsExactly("n" + cluster.nodeOf("a"));
    }
}
