package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.StatusCheck.State;

/** What an agent's "off" leads to: a machine that was off is never switched on, and one that we switched off is. */
class SwitchingTest {
    /** A plug's name says how it behaves. It is off if the name has "dark" in it, or after it was switched off. */
    private static final String AGENT = """
            #!/bin/sh
            [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action"/><parameter name="plug"/>\
            </parameters><actions><action name="status"/><action name="off"/><action name="on"/></actions>\
            </resource-agent>'
            action=reboot
            eval "$(grep -E '^(action|plug)=')"
            [ $action = status ] || printf '%s, ' "$action $plug" >> "$0.calls"
            [ ! -e "$0.$plug" ] || plug=dark
            case $action:$plug in
                status:*mute*) exit 1 ;;
                status:*terse*) exit 2 ;;
                status:broken) echo "Cannot open file"; exit 2 ;;
                status:*dark*) echo "Status: OFF"; exit 2 ;;
                off:*dark*booting*) echo "Success: Powered OFF" ;;
                off:*dark*) echo "Success: Already OFF" ;;
                reboot:slow) touch "$0.$plug"; exit 1 ;;
                reboot:stuck) exit 1 ;;
                reboot:*dead) echo "2027-01-04 03:00:00,000 ERROR: Timed out waiting to power ON" ;;
                on:*dead) exit 1 ;;
                off:held*) touch "$0.$plug" ;;
                off:*hangs | reboot:hangs) touch "$0.$plug"; exec sleep 300 ;;
                off:*cuts) touch "$0.$plug"; exec sh -c 'until [ -e "$0.go" ]; do sleep 0.05; done' "$0" ;;
                reboot:delays) exec sleep 300 ;;
                on:waits) until [ -e "$0.go" ]; do sleep 0.05; done ;;
            esac
            """;

    @TempDir
    private Path folder;
    private final Set<FenceDevice> switchedOff = new LinkedHashSet<>();

    @BeforeEach
    void install() throws IOException {
        install("fence_x", AGENT);
    }

    private void install(String name, String script) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve(name), script),
                PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # configured             | done                                 | left off
          reboot lit             | reboot lit                           | false
          reboot dark            | off dark                             | true
          off dark               | off dark                             | false
          off dark, on dark      | off dark                             | true
          off lit, on lit        | off lit, on lit                      | false
          reboot lit, reboot dark| off lit, off dark, on lit            | true
          reboot terse           | off terse                            | true
          reboot mute            | off mute, on mute                    | false
          reboot mute_dark       | off mute_dark                        | true
          reboot dark_booting    | off dark_booting, on dark_booting    | false
        """)
    void switchesOnOnlyWhatWasOn(String configured, String done, boolean leftOff) throws Exception {
        assertThat(fence(configured)).isEqualTo(new MethodRun.Outcome(true, leftOff, ""));
        assertThat(folder.resolve("fence_x.calls")).hasContent(done + ", ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboot dead", "off dead, on dead"})
    void warnsOfANodeThatIsNotSwitchedOnAgain(String configured) throws Exception {
        var outcome = fence(configured);

        assertThat(outcome.success()).isTrue();
        assertThat(outcome.warning()).get().asString().startsWith("is off, but fence_x failed to switch it on: ");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # plug | second attempt | because
          slow | reboot slow    | the failed attempt had switched it off
          stuck| off stuck      | it was suspended after the failed attempt
        """)
    void remembersWhatAFailedAttemptSwitchedOff(String plug, String second, String because) throws Exception {
        assertThat(fence("reboot " + plug).success()).isFalse();
        Files.writeString(folder.resolve("fence_x." + plug), "");

        assertThat(fence("reboot " + plug).success()).isTrue();
        assertThat(folder.resolve("fence_x.calls")).as(because).hasContent("reboot " + plug + ", " + second + ", ");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # configured                 | done by each run     | switched on later  | left off
          reboot held                | off held             | on held,           | false
          off held, on held          | off held             | on held,           | false
          reboot held1, reboot held2 | off held1, off held2 | on held1, on held2,| false
          reboot held, reboot dark   | off held, off dark   | on held,           | true
          reboot dark                | off dark             | ''                 | true
          reboot mute                | off mute             | on mute,           | false
          off held                   | off held             | ''                 | false
        """)
    void holdsOffAndLaterSwitchesOnWhatWasOn(String configured, String done, String later, boolean leftOff)
            throws Exception {
        var outcome = new MethodRun.Outcome(true, leftOff, "");
        assertThat(method(configured).holdOff(switchedOff)).isEqualTo(outcome);
        assertThat(method(configured).holdOff(switchedOff)).as("repeated").isEqualTo(outcome);
        assertThat(calls()).isEqualTo(done + ", " + done + ",");

        method(List.copyOf(switchedOff)).switchOn();

        assertThat(calls()).isEqualTo((done + ", " + done + ", " + later).strip());
    }

    @Test
    void aStopDoesNotKeepTheNodeFromBeingSwitchedOnAgain() throws Exception {
        var method = method("reboot waits, reboot lit");
        var outcome = new FutureTask<>(() -> method.fence(switchedOff));
        Thread.ofVirtual().start(outcome);
        var calls = folder.resolve("fence_x.calls");
        await().atMost(Duration.ofSeconds(20))
                .until(() -> Files.exists(calls) && Files.readString(calls).contains("on waits"));

        method.stop();
        Files.createFile(folder.resolve("fence_x.go"));

        assertThat(outcome.get().success()).isTrue();
        assertThat(calls).hasContent("off waits, off lit, on waits, on lit, ");
    }

    @ParameterizedTest(name = "holds it off: {0}")
    @ValueSource(booleans = {true, false})
    void remembersWhatAStoppedRunSwitchedOff(boolean hold) throws Exception {
        stopWhileSwitchingOff("hangs", hold);

        assertThat(switchedOff).containsExactly(device("reboot hangs").plug());
    }

    /** Neither the status nor the answer to "off" has shown that the machine ran, so it may be suspended. */
    @ParameterizedTest(name = "holds it off: {0}")
    @ValueSource(booleans = {true, false})
    void leavesOffWhatAStoppedRunNeverSawRunning(boolean hold) throws Exception {
        stopWhileSwitchingOff("mute_hangs", hold);

        assertThat(fence("reboot mute_hangs")).isEqualTo(new MethodRun.Outcome(true, true, ""));
        assertThat(calls()).isEqualTo("off mute_hangs, off mute_hangs,");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # plug      | sign of the agent | done
          mute_cuts | fence_x.mute_cuts | off mute_cuts, on mute_cuts,
          delays    | fence_x.calls     | reboot delays,
        """)
    void theEndOfFencedLetsARebootFinishOnlyIfThePowerIsGone(String plug, String sign, String done) throws Exception {
        var method = method("reboot " + plug);
        var outcome = new FutureTask<>(() -> method.fence(switchedOff));
        Thread.ofVirtual().start(outcome);
        await().atMost(Duration.ofSeconds(20)).until(() -> Files.exists(folder.resolve(sign)));

        method.stopUnlessOff(Duration.ofSeconds(4));
        Files.createFile(folder.resolve("fence_x.go"));

        assertThat(outcome.get().success()).isEqualTo(done.contains("on "));
        assertThat(calls()).isEqualTo(done);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"fence_apc, reboot, reboot", "fence_apc, off, off", "fence_ipmilan, reboot, off"})
    void revivesOnlyTheOutletOfAReboot(String agent, String configured, String done) throws Exception {
        install(agent, AGENT);
        var device = new FenceDevice("dev", agent, device(configured + " dark").own(), List.of());

        method(List.of(device)).revivingOutlets().fence(switchedOff);

        assertThat(folder.resolve(agent + ".calls")).hasContent(done + " dark, ");
    }

    private void stopWhileSwitchingOff(String plug, boolean hold) throws Exception {
        var method = method("reboot " + plug);
        var outcome = new FutureTask<>(() -> hold ? method.holdOff(switchedOff) : method.fence(switchedOff));
        Thread.ofVirtual().start(outcome);
        await().atMost(Duration.ofSeconds(20)).until(() -> Files.exists(folder.resolve("fence_x." + plug)));

        method.stop();

        assertThat(outcome.get().success()).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents           | why the node is not kept off
          fence_x          |
          fence_y fence_x  |
          fence_x fence_r  | fence_r can only reboot
          fence_mute       | the default action of fence_mute is unknown
        """)
    void knowsWhichMethodsCannotHoldOff(String agents, String why) throws Exception {
        install("fence_y", AGENT);
        install("fence_r", AGENT.replace("\"off\"", "\"reboot\""));
        install("fence_mute", "#!/bin/sh\n");
        var method = method(Stream.of(agents.split(" ")).map(SwitchingTest::plain).toList());

        assertThat(method.whyNotHeldOff()).isEqualTo(Optional.ofNullable(why));
    }

    @Test
    void anAgentWithoutOnIsSwitchedOnByReboot() throws Exception {
        install("fence_x", AGENT.replace("\"on\"", "\"reboot\""));

        method("reboot held").holdOff(switchedOff);
        method(List.copyOf(switchedOff)).switchOn();

        assertThat(calls()).isEqualTo("off held, reboot held,");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"lit, ON", "dark, OFF", "terse, UNKNOWN", "broken, UNKNOWN", "mute, UNKNOWN"})
    void offNeedsTheStatusLine(String plug, State state) throws Exception {
        var check = new StatusCheck(new AgentCatalogue(List.of(folder)), "n2");
        assertThat(check.ask(device("reboot " + plug)).state()).isEqualTo(state);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # configured            | timed | in a drill | because
          reboot lit            | true  | true       | the device said "on" first
          reboot dark           | false | false      | a node that was off shows no time of switching
          reboot lit, reboot dark | false | false    | nor does a supply that was off
          reboot dark_booting   | true  | true       | the agent has cut the power after all
          reboot mute           | false | true       | only the drill knows that the node ran
          off dark              | false | false      | the agent had nothing to do
          reboot dead           | false | false      | the agent has waited in vain for the power to return
          reboot mute_dark_booting | false | true    | in a failure, the order may have waited for the network
        """)
    void timesOnlyTheSwitchingOfARunningNode(String configured, boolean timed, boolean inDrill, String because)
            throws Exception {
        var run = method(configured);
        run.fence(switchedOff);

        assertThat(run.took(false).isPresent()).as(because).isEqualTo(timed);
        assertThat(run.took(true).isPresent()).as(because).isEqualTo(inDrill);
    }

    @Test
    void anOrderToCycleIsNotTimed() throws Exception {
        var run = method(List.of(new FenceDevice("dev", "fence_x",
                List.of(new Setting("plug", "lit"), new Setting("method", "cycle")), List.of())));

        assertThat(run.fence(switchedOff).success()).isTrue();
        assertThat(run.took(true)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"reboot dark, true", "reboot lit, false", "off lit, false", "'reboot dark, reboot lit', false",
        "reboot mute, false"})
    void outOfTurnNoRunningNodeIsSwitched(String configured, boolean success) throws Exception {
        assertThat(method(configured).onlyIfOff().fence(switchedOff).success()).isEqualTo(success);
        assertThat(Files.exists(folder.resolve("fence_x.calls"))).isEqualTo(success);
    }

    private MethodRun.Outcome fence(String configured) throws InterruptedException {
        return method(configured).fence(switchedOff);
    }

    private MethodRun method(String configured) {
        return method(Stream.of(configured.split(", ")).map(SwitchingTest::device).toList());
    }

    private MethodRun method(List<FenceDevice> devices) {
        return new MethodRun(new AgentCatalogue(List.of(folder)), "n2", devices, _ -> { });
    }

    private String calls() throws IOException {
        return Files.readString(folder.resolve("fence_x.calls")).strip();
    }

    private static FenceDevice plain(String agent) {
        return new FenceDevice(agent, agent, List.of(), List.of());
    }

    private static FenceDevice device(String words) {
        var parts = words.split(" ", 2);
        return new FenceDevice("dev", "fence_x",
                List.of(new Setting("action", parts[0]), new Setting("plug", parts[1])), List.of());
    }
}
