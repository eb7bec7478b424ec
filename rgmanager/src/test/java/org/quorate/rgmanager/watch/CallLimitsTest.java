package org.quorate.rgmanager.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

class CallLimitsTest {
    private static final ServiceName WEB = new ServiceName("service:web");

    private final CallLimits limits = new CallLimits(Fixture.configuration(2, """
            <resources><ip address="10.0.0.1"><action name="stop" timeout="7"/></ip></resources>
            <service name="web">
              <script name="app"><action name="status" depth="10" interval="9" timeout="8"/></script>
              <ip ref="10.0.0.1"/><fs name="data" device="/dev/a" __enforce_timeouts="1"/>
              <ocf name="site" provider="test" type="Web"><action name="monitor" timeout="6"/></ocf>
            </service>
            <service name="db" instances="all">
              <db name="pg"><action name="promote" timeout="5"/></db><primary><ip address="10.0.0.2"/></primary>
            </service>
            <vm name="guest"/>"""));

    @Test
    void everyCallIsFoundAgainWithItsLimit() {
        var found = new ArrayList<String>();
        for (var unit : limits.configuration().services()) {
            limits.configuration().root(unit).orElseThrow().subtree().forEach(use -> use.resource().actions()
                    .forEach(action -> {
                        var call = RunAgent.of(use, action.name(), action.depth()).orElseThrow();
                        var timed = limits.timeOf(unit, call, Duration.ofSeconds(1)).orElseThrow().timed();
                        long millis = limits.of(timed).millis();
                        assertThat(millis).as("%s", timed).isEqualTo(call.timeout().toMillis());
                        found.add(String.join(" ", timed.subject(), timed.part(), timed.call(), "" + millis / 1000));
                    }));
        }
        assertThat(found).contains("service:web ip:10.0.0.1 stop 7", "service:web script:app status:10 8",
                "service:web script:app status 60", "service:web fs:data start 20", "service:web ocf:site monitor 6",
                "service:db db:pg promote 5", "vm:guest vm:guest start 900").noneMatch(one -> one.contains("@"));
    }

    @Test
    void aProbeAndAPauseOfRgmanagerHaveNoTime() {
        var check = RunAgent.of(limits.configuration().root(WEB).orElseThrow().children().getFirst(), "status", 0)
                .orElseThrow();

        assertThat(limits.timeOf(WEB, check.asProbe(), Duration.ofSeconds(1))).isEmpty();
        assertThat(limits.timeOf(WEB, check, check.timeout())).isEmpty();
    }

    @Test
    void aRemovedResourceHasNoLimit() {
        assertThat(limits.of(new Timed(Timed.Kind.AGENT, WEB.text(), "script:old", "start", 0))).isEqualTo(Limit.GONE);
    }
}
