package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** A start asks for the locks of its resources in order, also if an update adds one while it waits. */
class PartOrderTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name="one" restricted="1"><failoverdomainnode name="n1"/></failoverdomain>
              <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
            </failoverdomains>""";
    private static final String EARLY = "<ip address='10.0.0.1'/>";
    private static final String LATE = "<ip address='10.0.0.2'/>";

    private final World world = new World(new Random(1), 2, () -> Fixture.configuration(1, 2, "",
            DOMAINS + service("early", "one", EARLY) + service("late", "one", LATE)));

    @Test
    void aStartThatWaitsForAnEarlierLockDoesNotKeepALaterOne() {
        pass();
        ask(ServiceRequest.FREEZE, "early");
        ask(ServiceRequest.FREEZE, "late");
        configure(2, service("new", "two", LATE));
        configure(3, service("new", "two", EARLY + LATE));

        ask(ServiceRequest.UNFREEZE, "late");
        assertThat(world.node(2).running).isEmpty();

        ask(ServiceRequest.UNFREEZE, "early");
        assertThat(world.node(2).running).containsOnlyKeys(ServiceName.parse("new"));
    }

    private static String service(String name, String domain, String resources) {
        return "<service name='" + name + "' domain='" + domain + "'>" + resources + "</service>";
    }

    private void configure(int version, String services) {
        world.configure(() -> Fixture.configuration(version, 2, "", DOMAINS + services));
        pass();
    }

    private void ask(ServiceRequest request, String service) {
        world.ask(world.node(1), new RgRequest.Act(request, ServiceName.parse(service), 0, false));
        pass();
    }

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
    }
}
