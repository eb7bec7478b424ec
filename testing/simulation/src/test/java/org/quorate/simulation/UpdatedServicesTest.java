package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.OneResourceOneNode;

/**
 * service:db runs on node 2. An update of cluster.conf gives it another name, or its address to another service: that
 * starts in its new place only when the old one is gone.
 */
class UpdatedServicesTest {
    private static final ServiceName DB = new ServiceName("service:db");
    private static final String ADDRESS = "<ip address=\"10.1.0.2\"/>";
    private static final String WEB = "<ip address=\"10.1.0.1\"/>";

    private static String conf() {
        try (var in = Simulation.class.getResourceAsStream("three-nodes.conf")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static ClusterConfig version(int number, String changed) {
        return ClusterConfig.read(changed.replace("config_version=\"1\"", "config_version=\"" + number + "\"")
                .getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    private static String renamed(String name) {
        return conf().replace("<service name=\"db\"", "<service name=\"" + name + "\"");
    }

    private static String addressGoesToWeb() {
        return conf().replace(ADDRESS, "").replace(WEB, WEB + ADDRESS);
    }

    private static void ask(Site site, ServiceRequest request, ServiceName service, int target) {
        site.nodes().getFirst().rgmanager().orElseThrow().ask(new RgRequest.Act(request, service, target, false),
                _ -> { });
    }

    /** What is broken, if anything is. */
    private static Optional<String> run(Simulation simulation, Duration time) {
        var rule = new OneResourceOneNode();
        try {
            simulation.with(site -> {
                rule.sharing(site::isShared);
                site.world().time().after(Duration.ofSeconds(40), () -> ask(site, ServiceRequest.RELOCATE, DB, 2));
            }).always(rule).run(time);
            return Optional.empty();
        } catch (SimulationFailure failure) {
            return Optional.of(failure.getMessage());
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"renamed to data", "renamed to store", "renamed to base", "renamed to sql", "its address goes to web"})
    void waitsForFencingBeforeStartingAVictimsResources(String change) {
        var after = change.startsWith("renamed to ") ? renamed(change.substring("renamed to ".length()))
                : addressGoesToWeb();
        assertThat(run(Simulation.of(1, "three-nodes.conf").with(site -> {
            site.strike(Duration.ofSeconds(55), () -> {
                site.fences().failing(1000);
                site.world().machine(new NodeId(2)).pause();
            });
            site.world().time().after(Duration.ofSeconds(76), () -> site.update(version(2, after)));
        }).eventually(new EveryServiceRuns()), Duration.ofSeconds(90))).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}, agents are slow: {1}")
    @CsvSource({"1, false", "3, false", "4, false", "16, false", "1, true", "2, true"})
    void updatedNodeWaitsForSlowerOnes(long seed, boolean slow) {
        assertThat(run(Simulation.of(seed, "three-nodes.conf").with(site -> {
            var time = site.world().time();
            time.after(Duration.ofSeconds(60), () -> {
                site.agents().failing(0, slow ? 1000 : 0);
                site.update(version(2, renamed("dbx")));
            });
            time.after(Duration.ofMillis(60_400), () -> site.update(version(3, addressGoesToWeb())));
            time.after(Duration.ofMillis(60_900), () -> site.update(version(4, renamed("sql"))));
        }).eventually(new EveryServiceRuns()), Duration.ofSeconds(100))).isEmpty();
    }

    @Test
    void nothingOfAFrozenServiceIsTouchedThoughItHasAnotherNameNow() {
        var lines = new ArrayList<String>();
        var running = new ArrayList<List<String>>();
        assertThat(run(Simulation.of(1, "three-nodes.conf").with(site -> {
            var time = site.world().time();
            time.after(Duration.ofSeconds(50), () -> ask(site, ServiceRequest.FREEZE, DB, 0));
            time.after(Duration.ofSeconds(60), () -> site.update(version(2, renamed("dbx"))));
            time.after(Duration.ofSeconds(80), () ->
                    running.add(site.resources().resources(new NodeId(2), DB.text())));
            time.after(Duration.ofSeconds(81), () -> ask(site, ServiceRequest.UNFREEZE, DB, 0));
        }).tracedTo(lines::add).eventually(new EveryServiceRuns()), Duration.ofSeconds(90))).isEmpty();
        assertThat(running).containsExactly(List.of("ip:10.1.0.2", "script:db"));
        int thawed = lines.indexOf(lines.stream().filter(line -> line.contains("unfreeze")).findFirst().orElseThrow());
        assertThat(lines.subList(0, thawed)).noneMatch(line -> line.contains("node2 rgmanager service:dbx: ["));
    }

    @Test
    void aServiceThatMissedAnUpdateWhileFrozenKeepsItsLocksThroughTheNext() {
        assertThat(run(Simulation.of(1, "three-nodes.conf").with(site -> {
            var time = site.world().time();
            time.after(Duration.ofSeconds(50), () -> ask(site, ServiceRequest.FREEZE, DB, 0));
            time.after(Duration.ofSeconds(55), () -> site.update(version(2, addressGoesToWeb())));
            time.after(Duration.ofSeconds(65), () -> ask(site, ServiceRequest.UNFREEZE, DB, 0));
            time.after(Duration.ofSeconds(70), () -> site.update(version(3, addressGoesToWeb())));
        }), Duration.ofSeconds(90))).isEmpty();
    }

    /** SIGSTOP, a lost disk: the manager of node 3 says nothing any more, and then node 2 fails. */
    @Test
    void aManagerThatHangsHoldsUpTheOthersForALimitedTime() {
        assertThat(run(Simulation.of(1, "three-nodes.conf").servicesLeftAlone().with(site -> {
            site.strike(Duration.ofSeconds(60), () ->
                    site.world().machine(new NodeId(3)).process("rgmanager").orElseThrow().pause());
            site.strike(Duration.ofSeconds(70), () -> site.world().machine(new NodeId(2)).powerOff());
        }).eventually(new EveryServiceRuns()), Duration.ofMinutes(2))).isEmpty();
    }
}
