package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.DeviceQueries.Query;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;

class DeviceQueriesTest {
    /** The plug "bad" fails, and the plug "waits" answers only after the plug "wakes" has been asked. */
    private static final String AGENT = """
            #!/bin/sh
            if [ "$1" = -o ]; then
              echo '<resource-agent name="s"><parameters>'
              for p in action plug ip; do echo "<parameter name=\\"$p\\"><content default=\\"\\"/></parameter>"; done
              echo '</parameters><actions><action name="status"/></actions></resource-agent>'
              exit 0
            fi
            cd "$(dirname "$0")"
            plug=$(sed -n 's/^plug=//p')
            echo "$plug" >> calls
            case $plug in
              bad) echo "no answer" >&2; exit 1 ;;
              waits) until grep -q wakes calls; do sleep 0.05; done ;;
            esac
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void installAgent() throws IOException {
        assertThat(Files.writeString(folder.resolve("fence_switch"), AGENT).toFile().setExecutable(true)).isTrue();
    }

    @Test
    void asksASilentAddressOnlyOnce() throws Exception {
        var answers = ask(Duration.ZERO, query("a", "bad"), query("a", "2"), query("b", "3"));

        assertThat(answers).extracting(Answer::state).containsExactly(State.UNKNOWN, State.UNKNOWN, State.ON);
        assertThat(answers.get(1).why()).contains("no answer");
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsExactlyInAnyOrder("bad", "3");
    }

    @Test
    void asksAboutTheOtherNodesAfterAQuickFailure() throws Exception {
        assertThat(ask(Duration.ofHours(1), query("a", "bad"), query("a", "2"))).extracting(Answer::state)
                .containsExactly(State.UNKNOWN, State.ON);
    }

    @Test
    @Timeout(30)
    void asksDifferentAddressesSideBySide() throws Exception {
        assertThat(ask(Duration.ofHours(1), query("a", "waits"), query("b", "wakes"))).extracting(Answer::state)
                .containsExactly(State.ON, State.ON);
    }

    private List<Answer> ask(Duration silence, Query... queries) throws InterruptedException {
        var catalogue = new AgentCatalogue(List.of(folder), Duration.ofSeconds(20));
        return List.copyOf(new DeviceQueries(catalogue, silence).ask(List.of(queries)).values());
    }

    private static Query query(String address, String plug) {
        return new Query("node-" + plug, new FenceDevice("power", "fence_switch",
                List.of(new Setting("plug", plug), new Setting("ip", address)), List.of()));
    }
}
