package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.daemon.Context;
import org.quorate.fenced.agent.DeviceChecks;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceEvent.DevicesChecked;
import org.quorate.fenced.core.state.FenceEvent.MethodChecked;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.TestReport;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.DeviceAnswer;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.protocol.fence.MissingUnfence;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;

/** Whether fencing would work is found out when the node enters the fence domain, and nobody is cut off by that. */
class DeviceChecksTest {
    private static final String SAYS_WHAT_IT_IS = """
            #!/bin/sh
            if [ "$1" = -o ]; then
                echo '<resource-agent><parameters><parameter name="action"/><parameter name="plug"/></parameters>'
                echo '<actions><action name="status"/><action name="off"/></actions></resource-agent>'
                exit
            fi
            """;

    @TempDir
    private Path root;

    private void agent(Paths paths, String name, String text) throws IOException {
        var folder = Files.createDirectories(paths.at("usr/share/quorate/fence"));
        var agent = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    }

    private static ClusterConfig pairWithOneDevice() {
        return pairWithOneDevice("fence_good");
    }

    private static ClusterConfig pairWithOneDevice(String agent) {
        return ClusterConfig.read("""
                <cluster name="test" config_version="1">
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"/>
                    <clusternode name="node2" nodeid="2"><fence>
                      <method name="1"><device name="good" port="7"/></method>
                    </fence></clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="good" agent="%s"/></fencedevices>
                </cluster>
                """.formatted(agent).getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    @Test
    void aTestOnRequestAsksABusyDeviceAgainWhileOtherMembersMayBeTesting() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_good", SAYS_WHAT_IT_IS + "cat > /dev/null; ! rm \"$0.busy\" 2> /dev/null\n");
        var config = pairWithOneDevice();
        var events = new LinkedBlockingQueue<FenceEvent>();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), () -> config, 1, events::add, _ -> { })) {
            checks.begin();
            checks.install(epoch(1, 2));
            assertThat(checks.testNow().get(60, TimeUnit.SECONDS)).isEmpty();
            var busy = Files.createFile(paths.at("usr/share/quorate/fence/fence_good.busy"));

            assertThat(checks.testNow().get(60, TimeUnit.SECONDS)).isEmpty();

            assertThat(busy).doesNotExist();
            assertThat(checks.failed()).isEmpty();
        }
    }

    @Test
    void aCheckOfAKeyHasTheFingerprintThatTheCoreKnows() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_scsi", SAYS_WHAT_IT_IS + "cat > /dev/null\n");
        var config = pairWithOneDevice(paths.at("usr/share/quorate/fence/fence_scsi").toString());
        var events = new LinkedBlockingQueue<FenceEvent>();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), () -> config, 1, events::add, _ -> { })) {
            checks.begin();
            checks.install(epoch(1, 2));

            var node = FencePolicy.of(config).node(new NodeName("node2")).orElseThrow();
            assertThat(events.poll(60, TimeUnit.SECONDS))
                    .isEqualTo(new MethodChecked(node.name(), node.firstMethod(), Power.ON));
        }
    }

    @Test
    void aCheckResumesAfterFencingAndRepeatsWhenTheNodeJoins() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_good", SAYS_WHAT_IT_IS + "cat > /dev/null\n");
        var config = pairWithOneDevice();
        var events = new LinkedBlockingQueue<FenceEvent>();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), () -> config, 1, events::add, _ -> { })) {
            checks.begin();
            checks.giveWay();
            checks.install(epoch(1));
            assertThat(events.poll(60, TimeUnit.SECONDS)).isInstanceOf(MethodChecked.class);
            assertThat(((DevicesChecked) events.take()).orders()).extracting(MethodTime::node).contains("node2");

            checks.install(epoch(1, 2));
            assertThat(events.poll(60, TimeUnit.SECONDS)).as("again when it joins").isInstanceOf(MethodChecked.class);
        }
    }

    @Test
    void aReturningNodeIsCalledOffUntilItHasUnfencedItself() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_san", SAYS_WHAT_IT_IS + "cat > /dev/null; echo 'Status: OFF'; exit 2\n");
        var config = ClusterConfig.read("""
                <cluster name="test" config_version="1">
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"/>
                    <clusternode name="node2" nodeid="2">
                      <fence><method name="1"><device name="san" port="7"/></method></fence>
                      <unfence><device name="san" port="7" action="on"/></unfence>
                    </clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="san" agent="fence_san"/></fencedevices>
                </cluster>
                """.getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
        var events = new LinkedBlockingQueue<FenceEvent>();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), () -> config, 1, events::add, _ -> { })) {
            checks.install(epoch(1, 2));
            checks.begin();
            await().atMost(Duration.ofSeconds(60)).until(() -> events.poll() instanceof DevicesChecked);
            assertThat(checks.failed()).as("before it is in the fence domain").isEmpty();

            checks.install(epoch(Map.of("fence", 1L), 1, 2));
            await().atMost(Duration.ofSeconds(60)).until(() -> events.poll() instanceof DevicesChecked);
            assertThat(checks.failed()).singleElement().matches(FenceReply.FailedCheck::calledOff);
            assertThat(checks.tests(List.of()).passed()).isEmpty();

            checks.install(epoch(1, 2));
            assertThat(checks.failed()).as("when it starts again").isEmpty();
        }
    }

    @Test
    void aMemberThatAnUpdateGivesStorageFencingIsReportedUntilItIsUnfenced() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_good", SAYS_WHAT_IT_IS + "cat > /dev/null\n");
        agent(paths, "fence_san", SAYS_WHAT_IT_IS
                + "cat > /dev/null; [ -e \"$0.key\" ] || { echo 'Status: OFF'; exit 2; }\n");
        String text = """
                <cluster name="test" config_version="1"><clusternodes>
                  <clusternode name="node1" nodeid="1"/>
                  <clusternode name="node2" nodeid="2"><fence><method name="1"><device name="good"/></method>%s
                  </clusternode>
                </clusternodes><fencedevices>
                  <fencedevice name="good" agent="fence_good"/><fencedevice name="san" agent="fence_san"/>
                </fencedevices></cluster>""";
        var config = new AtomicReference<>(read(text.formatted("</fence>")));
        var notes = new CopyOnWriteArrayList<String>();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), config::get, 1, _ -> { }, notes::add)) {
            checks.begin();
            checks.install(epoch(Map.of("fence", 1L), 1, 2));
            config.set(read(text.formatted("<method name='2'><device name='san'/></method></fence>"
                    + "<unfence><device name='san' action='on'/></unfence>")));
            checks.configured();
            assertThat(checks.testNow().get(60, TimeUnit.SECONDS)).isEmpty();

            assertThat(checks.tests(List.of()).notUnfenced()).containsExactly(new MissingUnfence("node2", "san"));
            assertThat(notes).noneMatch(line -> line.contains("correct the plug")).containsOnlyOnce("fence device san:"
                    + " node2 runs, but is not unfenced, so shared storage may refuse its writes;"
                    + " run fence_node -U on node2");

            Files.createFile(paths.at("usr/share/quorate/fence/fence_san.key"));
            await("less than the first retry").atMost(Duration.ofSeconds(30)).until(() -> checks.failed().isEmpty());
            assertThat(checks.tests(List.of()).notUnfenced()).isEmpty();
        }
    }

    private static ClusterConfig read(String text) {
        return ClusterConfig.read(text.getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    @Test
    void anotherProgramsTestCountsAtOnceAndATestOnRequestEndsIt() throws Exception {
        var paths = new Paths(root);
        agent(paths, "fence_good", SAYS_WHAT_IT_IS + "cat > /dev/null\n");
        String text = """
                <cluster name="test" config_version="1"><clusternodes>
                  <clusternode name="node1" nodeid="1"><fence><method name="1"><device name="good" port="6"/></method>
                  </fence></clusternode>
                  <clusternode name="node2" nodeid="2"><fence><method name="1"><device name="good" port="7"/></method>
                  </fence></clusternode>
                </clusternodes><fencedevices><fencedevice name="good" agent="fence_good"/></fencedevices></cluster>""";
        var config = ClusterConfig.read(text.getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
        try (var checks = new DeviceChecks(AgentCatalogue.of(paths), () -> config, 1, _ -> { }, _ -> { })) {
            assertThat(checks.testNow().get()).isEqualTo("it is not in the fence domain");
            checks.begin();
            checks.install(epoch(1, 2));
            assertThat(checks.testNow().get(60, TimeUnit.SECONDS)).isEmpty();
            assertThat(checks.tests(List.of()).testedMillis()).isBetween(1L, System.currentTimeMillis());
            assertThat(checks.tests(List.of()).passed())
                    .containsExactly(new PassedTest("node2", "good", checks.tests(List.of()).testedMillis()));

            checks.reported(answers(text.replace("port=\"", "port=\"1"), StatusCheck.State.UNKNOWN));
            assertThat(checks.failed()).as("a draft's settings").isEmpty();
            checks.reported(answers(text, StatusCheck.State.UNKNOWN));
            assertThat(checks.failed()).map(FenceReply.FailedCheck::node).containsExactly("node1", "node2");
            checks.reported(answers(text, StatusCheck.State.ON));
            assertThat(checks.failed()).isEmpty();
            checks.reported(answers(text, StatusCheck.State.OFF));
            assertThat(checks.failed()).map(FenceReply.FailedCheck::calledOff).containsExactly(true, true);

            assertThat(checks.testNow().get(60, TimeUnit.SECONDS)).isEmpty();
            assertThat(checks.failed()).isEmpty();
        }
    }

    private static List<DeviceAnswer> answers(String text, StatusCheck.State state) {
        var report = new TestReport();
        ClusterConfig.read(text.getBytes(StandardCharsets.UTF_8)).config().orElseThrow().nodes().forEach(node ->
                report.add(node.name(), new StatusCheck.Answer(TestReport.plugsOf(node).getFirst(), state,
                        Duration.ZERO, "")));
        return report.answers();
    }

    private static FenceReply.Failures failures(Paths paths) throws Exception {
        try (var fenced = FrameClient.local(paths.socket("fenced"), FenceProtocol.LOCAL, Hello.of("test"),
                FrameClient.Listener.none())) {
            return (FenceReply.Failures) fenced.call(new FenceRequest.FailuresQuery(), Duration.ofSeconds(30));
        }
    }

    private static Epoch epoch(int... ids) {
        return epoch(Map.of(), ids);
    }

    private static Epoch epoch(Map<String, Long> groups, int... ids) {
        var members = IntStream.of(ids).mapToObj(id -> new Member(new NodeId(id), new NodeName("node" + id), 1, 1, 1,
                new TreeMap<>(groups), List.of(), 0)).toList();
        return new Epoch(ids.length, members, true, 1, ids.length, List.of(), List.of(), List.of());
    }

    @Test
    void devicesAreAskedAndNobodyIsCutOff() throws Exception {
        var paths = new Paths(root);
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="1">
                  <cman two_node="1" expected_votes="1"/>
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"><fence/></clusternode>
                    <clusternode name="node2" nodeid="2"><fence>
                      <method name="1"><device name="good" port="7"/></method>
                      <method name="2"><device name="broken"/></method>
                      <method name="3"><device name="blunt"/></method>
                      <method name="4"><device name="absent"/></method>
                    </fence></clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="good" agent="fence_good"/>
                    <fencedevice name="broken" agent="fence_broken" passwd="secret"/>
                    <fencedevice name="blunt" agent="fence_blunt"/><fencedevice name="absent" agent="fence_absent"/>
                  </fencedevices>
                </cluster>
                """);
        agent(paths, "fence_good", SAYS_WHAT_IT_IS + "cat >> \"$0.told\"\n");
        agent(paths, "fence_broken", SAYS_WHAT_IT_IS + "echo not executable: /usr/bin/telnet with secret; exit 1\n");
        agent(paths, "fence_blunt", "#!/bin/sh\n[ \"$1\" = -o ] && exit 1\n"
                + "grep -q metadata && exit 1\ntouch \"$0.cut\"\n");
        try (var cmand = new FakeCmand(paths);
                Closeable _ = Fenced.start(new Context("fenced", paths, List.of(), false));
                var client = FenceClient.at(paths.socket("fenced"), "test")) {
            client.join();
            await().atMost(Duration.ofSeconds(60)).until(() -> client.decisions().stream()
                    .anyMatch(line -> line.contains("fence device absent of node2: fence_absent: not found in")));
            assertThat(client.decisions())
                    .anyMatch(line -> line.contains("fence device good of node2: ON, an order takes"))
                    .anyMatch(line -> line.endsWith("fence device broken of node2: fence_broken: exit status 1:"
                            + " not executable: /usr/bin/telnet with ..."))
                    .anyMatch(line -> line.contains("fence device blunt of node2: fence_blunt: does not list"));
            var folder = paths.at("usr/share/quorate/fence");
            assertThat(Files.readAllLines(folder.resolve("fence_good.told"))).contains("action=status", "plug=7")
                    .doesNotContain("action=off");
            assertThat(folder.resolve("fence_blunt.cut")).doesNotExist();
            assertThat(cmand.asked()).isEmpty();
            await().untilAsserted(() -> assertThat(failures(paths).checks()).map(FenceReply.FailedCheck::device)
                    .containsExactly("broken", "absent"));
        }
    }
}
