package org.quorate.agents.ready;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.NodeReadiness.Finding;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.redaction.Withheld;
import org.quorate.system.Paths;

/** Stand-in agents that run their attribute {@code do}. */
class AgentReadinessTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String AGENT = """
            #!/bin/sh
            brought() { echo "lacks [$QUORATE_BROUGHT]"; exit 5; }
            [ $1 = meta-data ] || { eval "$OCF_RESKEY_do"; exit; }
            echo '<resource-agent name="a"><actions><action name="validate-all"/></actions><special tag="rgmanager">
                <attributes ready="%d"/><child type="lvm" start="1"/><child type="fs" start="2"/>
                </special></resource-agent>'
            """;

    @TempDir
    private Path root;
    private AgentReadiness readiness;

    @BeforeEach
    void install() throws IOException {
        for (String type : List.of("service", "fs", "lvm", "script", "systemd")) {
            install("usr/share/cluster/" + type + ".sh", type.equals("script") ? 0 : 1);
        }
        install("usr/lib/ocf/resource.d/p/T", 0);
        install("usr/lib/ocf/resource.d/p/LVM-activate", 0);
        readiness = new AgentReadiness(new Paths(root), "a");
    }

    private void install(String name, int ready) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        assertThat(Files.writeString(root.resolve(name), AGENT.formatted(ready)).toFile().setExecutable(true)).isTrue();
    }

    private static Element cluster(String attributes, String resources) {
        return ClusterFile.parse("""
                <cluster><rm><failoverdomains><failoverdomain name='away' restricted='1'/></failoverdomains>
                <resources><fs name='data' mountpoint='/data' do='brought'/></resources>
                <service name='disk' with='s'><drbd/></service><service name='s' %s>%s</service></rm></cluster>"""
                .formatted(attributes, resources.replace("<T ", "<ocf name='o' provider='p' type='T' "))
                .getBytes(StandardCharsets.UTF_8)).root().orElseThrow();
    }

    @Test
    void theCheckKnowsWhatATestForPlacementHasFound() throws Exception {
        var cluster = cluster("", "<fs do='while [ -e $QUORATE_ROOT/hang ]; do sleep 0.05; done; echo lacks disk;"
                + " exit 5'/>");
        assertThat(text(readiness.ofServices(cluster, Set.of("service:s"), false, LIMIT))).isEqualTo("disk");
        var hang = Files.createFile(root.resolve("hang"));

        var report = readiness.latest(cluster, Duration.ofSeconds(5));

        Files.delete(hang);
        assertThat(text(report)).isEqualTo("disk");
    }

    private static String text(AgentReadiness.Report report) {
        var found = report.found();
        return Stream.of(found.lacks().stream().map(Finding::what), found.obstacles().stream().map(Obstacle::why),
                found.atBoot().stream().map(one -> "boot " + one.what()), Stream.of(report.untested()))
                .flatMap(some -> some).collect(Collectors.joining());
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ~~              | <fs/><lvm do='exit 3'/><script do='exit 1'/>          | ~~
            ~~              | <script/><fs ref='data'/>                             | ..
            ~~              | <fs ref='data'/><lvm/>                                | .volumes.
            ~~              | <script><fs ref='data'/></script>                     | .devices files networks.
            ~~              | <primary><fs ref='data'/></primary><drbd/>            | .devices.
            with='disk'     | <fs ref='data'/>                                      | .devices.
            domain='away'   | <systemd do='echo boot /f; brought'/><fs ref='data'/> | boot /f
            ~~              | <fs do='echo noise; echo network down; exit 5'/>      | down
            ~~              | <fs do='exit 2'/>                                     | valid attributes for .*
            ~~              | <fs do='exit 5'/>                                     | the fs of service:s is not .*5
            ~~              | <fs do='echo lacks x; exit 1'/>                       | the fs of service:s is not .*1
            ~~              | <T do='exit 6'/>                                      | setup that satisfies .*6.
            ~~              | <T do='echo ERROR: no nic; echo Usage: T; exit 6'/>   | setup that .*6: no nic.
            ~~              | <ip/><T do='exit 5'/>                                 | setup that satisfies .*5.
            ~~              | <ip/><T do='exit 6'/>                                 | ~~
            ~~              | <T do='exit 5'/><fs/>                                 | ~~
            ~~              | <T do='exit 5' options='-c /data/conf'/>              | ~~
            instances='all' | <T do='exit 5'/>                                      | ~~
            ~~              | <ocf provider='p' type='LVM-activate' do='exit 5'/>   | ~~
            """)
    void reportsWhatTheAgentsSay(String attributes, String resources, String pattern) throws InterruptedException {
        assertThat(text(readiness.latest(cluster(attributes, resources), LIMIT))).matches(pattern);
    }

    @Test
    void onlyRootSeesTheWordsOfAnOcfAgent() throws InterruptedException {
        var lacks = readiness.latest(cluster("", "<T do='echo ocf-exit-reason:hunter2 >/dev/stderr; exit 5'/>"), LIMIT)
                .found().lacks();
        assertThat(lacks.toString()).contains("hunter2");
        assertThat(Withheld.from(new NodeReadiness("a", "", "", "", lacks, null, null, null, null)).toString())
                .contains("/p/T").doesNotContain("hunter2");
    }

    @Test
    void aLateFreshAnswerVoidsTheEarlierOne() throws Exception {
        var cluster = cluster("", "<fs do='while [ -e $QUORATE_ROOT/hang ]; do sleep 0.05; done'/>");
        assertThat(text(readiness.latest(cluster, LIMIT))).isEmpty();
        Files.createFile(root.resolve("hang"));
        assertThat(text(readiness.afresh(cluster, Duration.ofSeconds(2)))).contains("has not answered yet");
        Files.delete(root.resolve("hang"));
        assertThat(text(readiness.latest(cluster, LIMIT))).isEmpty();
    }

    @Test
    void killsAnAgentThatHangs() {
        var question = new Question(root.resolve("usr/share/cluster/fs.sh"), Question.Form.READY,
                Map.of("OCF_RESKEY_do", "exec sleep 600"));
        assertThat(new QuestionProcesses(Duration.ofMillis(50)).ask(question, "").untested())
                .contains("did not answer within");
    }
}
