package org.quorate.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;

class AgentInputTest {
    private final AgentMetadata blade = metadata();

    private static AgentMetadata metadata() {
        try (var xml = AgentInputTest.class.getResourceAsStream("blade-metadata.xml")) {
            return AgentMetadata.parse(xml.readAllBytes()).orElseThrow();
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # own             | shared             | action | told                      | because
        port=1            | ipaddr=h login=u   |        | port=1 ipaddr=h login=u   | the agent knows all of it
        blade=1           | ipaddr=h           |        | plug=1 ipaddr=h           | the plug of RHEL 4
        port=1 option=off | ipaddr=h           |        | port=1 action=off ipaddr=h | the action of RHEL 4
        port=1            | passwd=p           |        | port=1 password=p         | this agent lists password only
        port=1 secure=1   | hostname=h user=u  |        | port=1 ssh=1 ip=h login=u | other old words
        port=1            | port=9 ipaddr=h    |        | port=1 ipaddr=h           | the node's own wins
        blade=1           | plug=9             |        | plug=1                    | also when it is spelt otherwise
        port=1 nodename=x | agent=fence_b      |        | port=1 nodename=x         | a nodename of its own is kept
        port=1 action=on  | ipaddr=h           | status | action=status port=1 ipaddr=h | what is asked for wins
        port=1 blue=2     | lanplus=1          |        | port=1 blue=2 lanplus=1   | what nobody knows stays
        """)
    void buildsTheAgentsInput(String own, String shared, String action, String told, String because) {
        var input = AgentInput.of(device(own, shared), "n2", Optional.ofNullable(action), blade);

        assertThat(input.text().strip().replace('\n', ' ').replace(" nodename=n2", "")).as(because).isEqualTo(told);
    }

    @Test
    void aValueFromAFileReachesOnlyTheAgent(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("login"), "admin\n");

        var input = AgentInput.of(device("port=1", "login=from-file:" + file), "n2", Optional.empty(), blade);

        assertThat(input.text()).contains("login=admin\n");
        assertThat(input.oneLine() + input.withoutSecrets("admin is refused")).doesNotContain("admin");
    }

    @Test
    void passesAttributesUnchangedWithoutMetadata() {
        var input = AgentInput.of(
                device("blade=1 option=off", "agent=fence_old ipaddr=h"), "n2", Optional.empty(), AgentMetadata.NONE);

        assertThat(input.text()).isEqualTo("blade=1\noption=off\nnodename=n2\nagent=fence_old\nipaddr=h\n");
        assertThat(input.translations()).isEmpty();
    }

    @Test
    void reportsEachTranslation() {
        assertThat(AgentInput.of(device("blade=1", "passwd=p"), "n2", Optional.empty(), blade).translations())
                .containsExactly("blade is called plug now", "passwd is called password now");
    }

    @Test
    void aValueCannotBringInAnArgument() {
        var input = AgentInput.of(new FenceDevice("d", "a", List.of(new Setting("port", "1\naction=on")), List.of()),
                "n2", Optional.empty(), blade);

        assertThat(input.text()).isEqualTo("port=1 action=on\nnodename=n2\n");
    }

    @Test
    void logsNoKeyButThatOfAReservation() {
        var agent = AgentMetadata.parse("""
                <resource-agent><parameters><parameter name="pin" shortdesc="The passphrase"/></parameters>
                </resource-agent>""".getBytes(UTF_8)).orElseThrow();
        assertThat(AgentInput.of(device("key=1", "hexadecimal_kg=S3 apikey=S3 pin=S3"), "n2", Optional.empty(), agent)
                .oneLine()).contains("key=1").doesNotContain("S3");
    }

    @Test
    void aPasswordIsNotLogged() {
        var input = AgentInput.of(device("port=1", "passwd=secret"), "n2", Optional.empty(), blade);

        assertThat(input.toString()).doesNotContain("secret");
        assertThat(input.oneLine()).doesNotContain("secret");
        assertThat(input.withoutSecrets("login with secret refused")).isEqualTo("login with ... refused");
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # own                  | action  | pace    | login, power, shell | limit | because
        port=1                 | reboot  | PATIENT | 60 60 60 | 510 | the limit follows the raised timeouts
        port=1                 | status  | PATIENT | 60 60 60 | 70  | a query gets as long as under Pacemaker
        port=1                 | MONITOR | PATIENT | 60 60 60 | 70  | so does a test of the device
        port=1                 | list    | PATIENT | 60 60 60 | 70  | and a listing
        login_timeout=90       | status  | PATIENT | 90 60 60 | 106 | cluster.conf lengthens a query
        power_timeout=5        | off     | PATIENT | 60 5 60  | 400 | cluster.conf also shortens
        stonith_status_sleep=5 | off     | PATIENT | 60 60 60 | 990 | power_timeout counts polls
        port=1                 | reboot  | HURRIED | - 60 20  | 120 | a dead device is given up soon
        port=1                 | status  | HURRIED | - - -    | 70  | and so is its query
        delay=60 power_wait=60 | off     | HURRIED | - 60 20  | 272 | configured waits are never cut short
        power_timeout=99999999 | off     | HURRIED | - 99999999 20 | 120 | no time that anybody means
        """)
    void aCallOfTheLibraryGetsItsTimeouts(String own, String action, Pace pace, String told, int limit,
            String because) {
        var agent = withDefaults("login_timeout=5 power_timeout=20 shell_timeout=3");

        var call = AgentCall.of(Path.of("fence_x"),
                AgentInput.of(device(own, "ip=h"), "n2", Optional.of(action), agent), agent, pace);

        assertThat(Stream.of("login_timeout", "power_timeout", "shell_timeout")
                .map(name -> call.input().value(name).orElse("-"))).as(because).containsExactly(told.split(" "));
        assertThat(call.limit()).as(because).isEqualTo(Duration.ofSeconds(limit));
    }

    @Test
    void aLongDefaultOrNoLimitOrAnUnknownTimeoutIsLeftAlone() {
        var agent = withDefaults("power_timeout=150 shell_timeout=0");
        var input = AgentInput.of(device("port=1", "ip=h"), "n2", Optional.empty(), agent);

        assertThat(AgentCall.of(Path.of("fence_x"), input, agent, Pace.PATIENT).input()).isEqualTo(input);
    }

    private static AgentMetadata withDefaults(String defaults) {
        return AgentMetadata.parse(settings(defaults).stream()
                .map(one -> "<parameter name='%s'><content default='%s'/></parameter>".formatted(one.name(),
                        one.value()))
                .collect(Collectors.joining("", "<resource-agent><parameters>", "</parameters></resource-agent>"))
                .getBytes(UTF_8)).orElseThrow();
    }

    private static FenceDevice device(String own, String shared) {
        return new FenceDevice("dev", "fence_blade", settings(own), settings(shared));
    }

    private static List<Setting> settings(String text) {
        return Arrays.stream(text.split(" +")).map(w -> w.split("=", 2)).map(w -> new Setting(w[0], w[1])).toList();
    }
}
