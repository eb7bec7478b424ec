package org.quorate.rgmanager.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Remark;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.prediction.ServicePrediction;
import org.quorate.testing.Sample;
import org.quorate.time.Chance;
import org.quorate.wire.Cbor;

/** Predictions from the snapshots of simulated clusters, and what those clusters then do. */
class PredictedServicesTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 10) * Integer.getInteger("quorate.factor", 1);
    private static final String DOMAINS = """
            <check name='link' program='true'/><failoverdomains>
              <failoverdomain name='only1' restricted='1'><failoverdomainnode name='n1'/></failoverdomain>
              <failoverdomain name='only2' restricted='1'><failoverdomainnode name='n2'/></failoverdomain>
              <failoverdomain name='only12' restricted='1' ordered='1'>
                <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n2' priority='2'/>
              </failoverdomain>
              <failoverdomain name='first1' ordered='1'>
                <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n2' priority='2'/>
              </failoverdomain></failoverdomains>""";
    private static final String DB =
            "<service name='db' instances='all'><db name='pg'/><primary><ip address='10.0.0.1'/></primary></service>";

    private ServiceWorld cluster;
    private Map<String, List<String>> lacking = Map.of();

    /** Services a, b and so on, with semicolons between their attributes. A bare word is a failover domain. */
    private static String services(String attributes) {
        var text = new StringBuilder(DOMAINS);
        char name = 'a';
        for (String one : attributes.split(";", -1)) {
            text.append("<service name='%s' %s><ip address='10.1.0.%d'/></service>".formatted(name,
                    one.replaceAll("(only|first)\\d+", "domain=$0").replaceAll("=(\\S+)", "='$1'"), (int) name++));
        }
        return text.toString();
    }

    private void start(long seed, int nodes, boolean central, String rm) {
        cluster = new ServiceWorld(seed, nodes, central, rm);
        cluster.world.audited = false;
        cluster.world.scriptsAreIdle = true;
        cluster.world.fencingMakesAnEpoch = true;
        cluster.pass(3);
        IntStream.rangeClosed(1, nodes).forEach(node -> cluster.check(node, "link", node != 2));
        cluster.pass(15);
    }

    private byte[] snapshot() {
        return ((RgReply.Snapshot) cluster.ask(new RgRequest.SnapshotQuery())).state();
    }

    private List<Outcome> predict(ServiceModel.Loss loss, Optional<ServiceConfiguration> draft) throws IOException {
        return new ServicePrediction(cluster.world.configuration(), Cbor.read(snapshot(), ManagerSnapshot.class), draft,
                lacking).after(loss);
    }

    private static ServiceModel.Loss lossOf(String node) {
        return new ServiceModel.Loss(List.of(node), List.of(), true, false);
    }

    private static String words(List<Outcome> outcomes) {
        return outcomes.stream().map(one -> Stream.of(Stream.of(one.fate()), one.to().stream(),
                Stream.of(Remark.values()).filter(remark -> remark.text().equals(one.reason())).map(Remark::name))
                .flatMap(some -> some).collect(Collectors.joining(" "))).collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # services                                      | before      | if n1 fails
            only1; only12; only2                            | -           | stops NO_NODE; moves n2; stays n2
            only1; only2 depend=service:a                   | -           | stops NO_NODE; stops DEPENDENCY
            only1; only2 depend=service:a depend_mode=soft  | -           | stops NO_NODE; stays n2
            only12 exclusive=1; only2                       | -           | stops NO_NODE; stays n2
            only12; with=a                                  | -           | moves n2; moves n2
            first1 apart=b; only2                           | -           | moves n3; stays n2
            first1 require=link                             | -           | moves n3
            only12 needs=memory=6G; only2 needs=memory=4G   | -           | stops NO_NODE; stays n2
            first1; autostart=0                             | freeze      | stops FROZEN; disabled
            first1; only2                                   | hands off   | stops HANDS_OFF; stays n2
            first1                                          | ban         | moves n3
            first1; only2                                   | lock        | stops LOCKED; stays n2
            first1; only2                                   | maintenance | moves n3; down NO_NODE
            only2                                           | stop        | starts n2
            first1                                          | failed stop | starts n2
            first1; only2                                   | unfenced    | waits NOT_FENCED; stays n2
            first1; only2; autostart=0                      | inquorate   | stops NO_QUORUM; stops NO_QUORUM; disabled
            first1; only1                                   | clean       | moves n2; stops NO_NODE
            instances=all                                   | -           | stays
            """)
    void predictsInBothModes(String services, String before, String expected) throws IOException {
        for (boolean central : List.of(false, true)) {
            String rm = services(services).replaceAll("(instances='all'>)<ip address", "$1<script name");
            start(4, 3, central, DOMAINS);
            cluster.update(rm);
            cluster.pass(10);
            prepare(before, rm);
            var loss = new ServiceModel.Loss(List.of("n1"), before.equals("unfenced") ? List.of("n1") : List.of(),
                    !before.equals("inquorate"), before.equals("clean"));
            var outcomes = predict(loss, Optional.empty());
            assertThat(words(outcomes)).as("central: %s", central).isEqualTo(expected);
            if (loss.equals(lossOf("n1")) && outcomes.getFirst().instances().isEmpty()) {
                assertHappens(outcomes, List.of(1), services);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, stays n3", "true, moves n2"})
    void followsTheModesWhereTheyDiffer(boolean central, String expected) throws IOException {
        start(4, 3, central, services("first1"));
        prepare("move", "");
        var outcomes = predict(lossOf("n1"), Optional.empty());
        assertThat(words(outcomes)).isEqualTo(expected);
        assertHappens(outcomes, List.of(1), "a service that an administrator has moved");
    }

    private void prepare(String what, String rm) {
        switch (what) {
            case "hands off" -> cluster.order(new ServiceOrder.HandsOff(1));
            case "freeze" -> cluster.act(ServiceRequest.FREEZE, "a", 0);
            case "ban" -> cluster.order(new ServiceOrder.Ban(ServiceName.parse("a"), 2, 3600));
            case "lock" -> cluster.ask(new RgRequest.SetLock(true));
            case "maintenance" -> cluster.update(rm, 2);
            case "move" -> cluster.act(ServiceRequest.RELOCATE, "a", 3);
            case "stop" -> cluster.act(ServiceRequest.STOP_USER, "a", 0);
            case "failed stop" -> {
                cluster.world.exitCodes.put("stop ip:10.1.0.97", 1);
                cluster.act(ServiceRequest.RESTART, "a", 0);
                cluster.world.exitCodes.clear();
            }
            default -> { }
        }
        cluster.pass(10);
    }

    @ParameterizedTest
    @CsvSource({"5, 20, moves n3", "-1, -INFINITY, stops NO_PRIMARY", "'', '', unknown ELECTION"})
    void promotesByTheScores(String second, String third, String expected) throws IOException {
        start(4, 3, false, DB);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.world.databases.scores.putAll(Map.of(2, second, 3, third));
        cluster.pass(20);
        var outcomes = predict(lossOf("n1"), Optional.empty());
        assertThat(words(outcomes)).isEqualTo(expected);
        assertThat(outcomes.getFirst().instances()).containsExactly("n2", "n3");
    }

    @ParameterizedTest
    @CsvSource({"true, n1, unknown n2 SCRIPT", "true, n3, moves n2", "false, n1, moves n2"})
    void knowsNothingOnceAScriptWouldRun(boolean central, String node, String expected) throws IOException {
        start(4, 3, central, services("first1") + "<events><event name='e' class='node' node='" + node
                + "' file='/e'/></events>");
        assertThat(words(predict(lossOf("n1"), Optional.empty()))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"first1, moves n3", "only12, stops NOT_STARTED"})
    void passesOverANodeThatLacksSomething(String domain, String expected) throws IOException {
        start(4, 3, false, services(domain));
        lacking = Map.of("service:a", List.of("n2"));
        assertThat(words(predict(lossOf("n1"), Optional.empty()))).isEqualTo(expected);
    }

    @Test
    void startsNothingBeforeTheFailure() throws IOException {
        start(4, 3, false, services("only1 exclusive=1; only1 require=link"));
        prepare("stop", "");
        assertHappens(predict(lossOf("n3"), Optional.empty()), List.of(3), "b has been waiting for a's node");
    }

    @Test
    void startsThatOvertakeTheSecondFencingCanChooseAnotherPrimary() throws IOException {
        start(4, 5, false, services("first1 require=link; with=a; first1 depend=service:b") + DB);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.pass(20);
        var loss = new ServiceModel.Loss(List.of("n1", "n3"), List.of(), true, false);
        assertThat(predict(loss, Optional.empty()).getLast().to()).containsExactlyInAnyOrder("n2", "n4");
    }

    @Test
    void appliesADraftFirst() throws IOException {
        start(4, 3, false, services("first1; only2"));
        var draft = Fixture.configuration(2, 4, services("only1; only2; only12") + DB);
        var outcomes = predict(lossOf("n1"), Optional.of(draft));
        assertThat(words(outcomes)).matches("stops NO_NODE; stays n2; moves n2; (stays|moves) n.*");
        assertThat(outcomes.getLast().instances()).containsExactly("n2", "n3", "n4");
    }

    @Test
    void draftThatChangesTheInstancesEndsWithASwitchover() throws IOException {
        start(4, 3, false, DB);
        var draft = Fixture.configuration(2, 3, DB.replace("<primary>", "<script name='more'/><primary>"));
        assertThat(predict(lossOf("n1"), Optional.of(draft)).getFirst().from())
                .isNotEmpty().isNotEqualTo("n" + cluster.nodeOf("db"));
    }

    @Test
    void draftThatBringsBackARemovedServiceFindsItsRecord() throws IOException {
        String both = services("first1; only2");
        start(4, 3, false, both);
        cluster.act(ServiceRequest.DISABLE, "b", 0);
        cluster.update(services("first1"));
        cluster.pass(10);
        var predicted = predict(lossOf("n1"), Optional.of(Fixture.configuration(9, 3, both)));

        cluster.update(both);
        cluster.pass(10);
        assertThat(predicted).isEqualTo(predict(lossOf("n1"), Optional.empty()));
        assertThat(words(predicted)).endsWith("; disabled");
    }

    @Test
    void spareReplacesALostInstance() throws IOException {
        start(4, 3, false, DB.replace("all", "2"));
        var lost = "n" + cluster.nodeOf("db");
        var outcome = predict(lossOf(lost), Optional.empty()).getFirst();
        assertThat(outcome.fate()).isEqualTo("moves");
        assertThat(outcome.instances()).hasSize(2).doesNotContain(lost);
    }

    @ParameterizedTest
    @CsvSource({"readable-pg, n2, moves n1; stays n1", "readable-pg, n1, stays n2; moves n2",
        "other, n2, stops NO_NODE; stays n1"})
    void readersFallBackToThePrimary(String attribute, String lost, String expected) throws IOException {
        start(4, 2, false, services("require=" + attribute) + DB);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.world.databases.write(cluster.world.node(2), NodeAttribute.of(2, attribute, false, Optional.of("1")),
                _ -> { });
        cluster.pass(20);
        assertThat(words(predict(lossOf(lost), Optional.empty()))).isEqualTo(expected);
    }

    @Test
    void theSnapshotHasNoTextOfAnAgent() {
        start(4, 3, false, services("require=needed"));
        for (String name : List.of("needed", "s3cret")) {
            cluster.world.databases.write(cluster.world.node(1),
                    NodeAttribute.of(1, name, false, Optional.of("s3cret")), _ -> { });
        }
        cluster.pass(1);
        assertThat(new String(snapshot(), UTF_8)).contains("needed").doesNotContain("s3cret");
    }

    @Test
    void placesAThousandServices() {
        var outcomes = new ServicePrediction(Fixture.configuration(3, ManyServices.text(1000)), ManagerSnapshot.NONE,
                Optional.empty(), lacking).after(lossOf("n1"));
        assertThat(outcomes).hasSize(1000).allMatch(one -> !one.to().isEmpty() && !one.to().contains("n1"));
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + Sample.of(SEEDS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theClusterDoesWhatWasPredicted(long seed) throws IOException {
        var chance = Chance.of(seed);
        String attributes = IntStream.range(0, chance.between(2, 7)).mapToObj(index -> attributes(index, chance))
                .collect(Collectors.joining(";"));
        String rm = services(attributes) + chance.oneOf(List.of("", DB, "<vm name='v' domain='first1'/>"));
        int nodes = chance.between(3, 5);
        start(seed, nodes, seed % 2 == 1, rm);
        String before = chance.oneOf(List.of("", "", "freeze", "lock", "maintenance", "move", "stop", "failed stop"));
        prepare(before, rm);
        var lost = Stream.generate(() -> chance.between(1, 3)).limit((nodes - 1) / 2).distinct().toList();
        var outcomes = predict(new ServiceModel.Loss(lost.stream().map(id -> "n" + id).toList(), List.of(), true,
                false), Optional.empty());
        assertHappens(outcomes, lost, nodes + " nodes after '" + before + "': " + attributes);
    }

    private void assertHappens(List<Outcome> outcomes, List<Integer> lost, String about) {
        lost.stream().map(cluster.world::node).forEach(node -> {
            node.staysOff = true;
            node.crash();
        });
        cluster.pass(40);

        var records = cluster.status().services();
        for (int i = 0; i < records.size(); i++) {
            var record = records.get(i);
            var outcome = outcomes.get(i);
            // A lost node that was hands-off stays the owner.
            assertThat(record.is(STARTED) && !lost.contains(record.owner())
                    ? outcome.to().contains("n" + record.owner())
                    : outcome.to().isEmpty() || outcome.reason().equals(Remark.RACE.text()))
                    .as("%s, but %s; lost %s; %s", outcome, record, lost, about).isTrue();
        }
    }

    private static String attributes(int index, Chance chance) {
        char earlier = (char) ('a' + chance.below(Math.max(1, index)));
        var rules = List.of("", "", "exclusive=1", "require=link", "needs=memory=5G", "depend=service:" + earlier,
                "with=" + earlier, "apart=" + earlier, "apart=" + earlier + " apart_mode=soft");
        return chance.oneOf(List.of("", "", "only1", "only12", "first1")) + " "
                + chance.oneOf(index == 0 ? rules.subList(0, 5) : rules);
    }
}
