package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.devices.imitation.Behaviour.PROMPT;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Site;
import org.quorate.systemtest.devices.imitation.DeviceType;
import org.quorate.systemtest.devices.imitation.Devices;
import org.quorate.systemtest.devices.imitation.PowerEvent;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;
import org.quorate.systemtest.kit.Sites;

/** The imitations and the real agents, without Quorate. If a device ignored its behaviour, the table would be void. */
@Tag("installed")
@Tag("nightly")
@Tag("part-boards")
class ImitationsTest {
    private static final Duration SLOW = Duration.ofSeconds(2);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void anAgentMeetsEachBehaviour(DeviceType type) throws IOException {
        Devices.require(type);
        try (Site site = Sites.bare(folder)) {
            site.blades().forEach(blade -> blade.powerOn());
            var devices = Devices.start(site, type, folder);
            assertThat(agent(site, type, "status").text()).isEqualTo("Status: ON");

            devices.behave(PROMPT.withOtherPassword());
            assertThat(agent(site, type, "off").err()).contains(Bench.refusalOf(type));
            devices.behave(PROMPT.withLogins(0));
            assertThat(agent(site, type, "off").status()).isEqualTo(1);
            assertThat(devices.eventsSince(Long.MIN_VALUE)).isEmpty();

            devices.behave(PROMPT.withLogin(SLOW).withLogins(1));
            long asked = System.nanoTime();
            assertThat(agent(site, type, "status").text()).isEqualTo("Status: ON");
            assertThat(Duration.ofNanos(System.nanoTime() - asked)).isGreaterThan(SLOW);

            devices.behave(PROMPT.withSwitching(SLOW).withReport(SLOW));
            assertThat(agent(site, type, "reboot").text()).isEqualTo("Success: Rebooted");
            var events = devices.eventsSince(asked).stream().limit(3).toList();
            assertThat(events).allMatch(event -> event.bay() == 2).map(PowerEvent::step)
                    .containsExactly(Step.ORDERED_OFF, Step.OFF, Step.ORDERED_ON);
            assertThat(events.get(1).nanos() - events.get(0).nanos()).isGreaterThan(SLOW.toNanos());
            assertThat(events.get(2).nanos() - events.get(1).nanos()).isGreaterThan(SLOW.toNanos());
            assertThat(site.blade("am2").isOn()).isTrue();
        }
    }

    /** Runs the agent on the first blade, for the second. */
    private static Output agent(Site site, DeviceType type, String action) {
        return site.blade("am1").run(Duration.ofMinutes(2), Stream.concat(
                Stream.of("sh", "-c", "printf '%s\\n' \"$@\" | $0", type.agent(), "action=" + action, "power_wait=0",
                        type.parameterOf(2)), type.sharedParameters().stream()).toArray(String[]::new));
    }
}
