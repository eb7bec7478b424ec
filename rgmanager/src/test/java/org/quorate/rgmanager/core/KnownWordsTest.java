package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** RHCS's words in the log, as scripts and monitoring look for them. */
class KnownWordsTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    private final World world = new World(new Random(1), 3,
            () -> Fixture.configuration(1, 3, "<service name='web'><ip address='10.0.0.1'/></service>"));
    private final List<String> known = new ArrayList<>();

    @BeforeEach
    void begin() {
        world.known = (node, line) -> known.add(node + " " + line);
        pass();
    }

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
    }

    private int owner() {
        return world.nodes().stream().filter(n -> n.running.containsKey(WEB)).findFirst().orElseThrow().id;
    }

    private void act(int node, ServiceRequest request) {
        world.ask(world.node(node), new RgRequest.Act(request, WEB, 0, false));
        pass();
    }

    /** What a patching script asks: awk '{print $8}' over "Dec 20 00:01:08 rgmanager State change: ...". */
    private List<String> states(int node) {
        return known.stream().filter(l -> l.startsWith(node + " State change: "))
                .map(l -> ("Dec 20 00:01:08 rgmanager " + l.substring(2)).split(" +")[7]).toList();
    }

    @Test
    void membersComeAndGo() {
        assertThat(states(1)).containsOnly("UP").hasSize(3);
        known.clear();
        world.crashManager(world.node(3));
        world.startManager(world.node(3));
        pass();
        assertThat(known).contains("1 State change: n3 DOWN", "1 State change: n3 UP", "3 State change: Local UP");
        assertThat(states(1)).containsExactly("DOWN", "UP");
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents that fail | asked for | what a script greps for
          none             | STOP_USER | ^. Service service:web is stopped$
          none             | DISABLE   | ^. Service service:web is disabled$
          none             | RESTART   | ^. Service service:web started$
          none             | RELOCATE  | ^. Service service:web is now running on member [0-9]+$
          start            | RESTART   | ^. #68: Failed to start service:web; return value: 1$
          start            | RESTART   | ^. Service service:web is recovering$
          start            | RESTART   | ^. #71: Relocating failed service service:web$
          stop             | STOP_USER | ^. #12: RG service:web failed to stop; intervention required$
          stop             | STOP_USER | ^. Service service:web is failed$
          both             | RESTART   | ^. #12: RG service:web failed to stop; intervention required$
        """)
    void eachMessageIsThereInTheWordsOfRhcs(String fails, ServiceRequest request, String wanted) {
        world.stopFailures = fails.equals("stop") || fails.equals("both") ? 1 : 0;
        world.agentFailures = fails.equals("start") || fails.equals("both") ? 1 : 0;
        act(owner(), request);
        assertThat(known).anyMatch(line -> Pattern.compile(wanted).matcher(line).find());
    }

    @Test
    void refusesToStartAFailedService() {
        int owner = owner();
        world.stopFailures = 1;
        act(owner, ServiceRequest.STOP_USER);
        assertThat(known).noneMatch(l -> l.contains("#43"));
        act(owner, ServiceRequest.ENABLE);
        assertThat(known).contains(owner + " #43: Service service:web has failed; can not start.");
    }
}
