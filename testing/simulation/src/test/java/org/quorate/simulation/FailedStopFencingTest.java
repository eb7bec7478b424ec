package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Site;

/** Stops fail with {@code stop_failure="fence"}, in whole clusters and under all invariants. */
class FailedStopFencingTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final Pattern FENCED = Pattern.compile("(\\S+) must be fenced: it could not stop");

    private final SortedSet<String> fenced = new TreeSet<>();
    private final Consumer<String> trace = line -> FENCED.matcher(line).results().forEach(m -> fenced.add(m.group(1)));
    /** The node on which the first service cannot be stopped. */
    private Optional<NodeId> stuck = Optional.empty();

    private static byte[] conf(String fixture, int central) throws IOException {
        try (var in = Simulation.class.getResourceAsStream(fixture)) {
            return new String(in.readAllBytes(), UTF_8)
                    .replace("<rm ", "<rm stop_failure=\"fence\" central_processing=\"" + central + "\" ")
                    .getBytes(UTF_8);
        }
    }

    private void restartWithABrokenStop(Site site) {
        var service = site.services().getFirst();
        var owner = site.nodes().stream()
                .filter(node -> site.resources().services(node.machine().id()).contains(service.text()))
                .findFirst().orElseThrow();
        stuck = Optional.of(owner.machine().id());
        site.agents().watch((node, whose, _, operation) -> site.agents().failing(
                stuck.filter(node::equals).isPresent() && whose.equals(service.text()) && operation.equals("stop")
                        ? 1000 : 0, 0));
        owner.rgmanager().orElseThrow().ask(new RgRequest.Act(ServiceRequest.RESTART, service, 0, false), _ -> { });
    }

    @ParameterizedTest(name = "{0}, central {1}")
    @CsvSource({"two-nodes.conf, 0", "three-nodes.conf, 0", "three-nodes.conf, 1", "five-nodes.conf, 0"})
    void oneNodeIsFencedAndAllServicesRunAgain(String fixture, int central) throws IOException {
        Scenario.always(Simulation.of(1, fixture, conf(fixture, central)), fixture.startsWith("two"))
                .servicesLeftAlone().eventually(new EveryServiceRuns()).tracedTo(trace)
                .with(site -> site.strike(Duration.ofSeconds(60), () -> restartWithABrokenStop(site)))
                .run(Duration.ofMinutes(2));

        assertThat(fenced).containsExactly("node" + stuck.orElseThrow().number());
    }

    @Test
    void noServiceHasTwoOwnersAmongAllOtherFaults() throws IOException {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Long.getLong("quorate.stop.seeds", 8); seed++) {
            var fixture = Scenario.fixture(seed);
            var time = Duration.ofMinutes(Scenario.MINUTES);
            Scenario.of(seed, fixture, conf(fixture, seed % 3 == 0 ? 1 : 0)).tracedTo(trace).with(site -> {
                site.strike(Duration.ofSeconds(30), () -> site.agents().failing(100, 20));
                site.world().time().after(time, () -> site.agents().failing(0, 0));
            }).run(time);
        }

        assertThat(fenced).as("the runs reach the fencing").isNotEmpty();
    }
}
