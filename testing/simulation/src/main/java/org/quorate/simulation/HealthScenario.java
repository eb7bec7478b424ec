package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.Eventually;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * Health checks begin and cease to fail, on some nodes or on all, during all other faults. They stay as they are after
 * the last fault, and later fail on other nodes in a quiet cluster.
 */
final class HealthScenario implements Eventually {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="node1" priority="1"/>
            <failoverdomainnode name="node2" priority="2"/></failoverdomain></failoverdomains>
            <service name="web" domain="first" max_restarts="2" restart_expire_time="600">
            <script name="web" file="/web" %1$s><ip address="10.1.0.1"/></script></service>
            <service name="shop" recovery="relocate"><ip address="10.1.0.2"/>
            <script name="shop" file="/shop" %1$s/></service>
            </rm>""".formatted("__health='tcp://localhost:80' __health_interval='1' __health_patience='4'");
    private static final List<String> RESOURCES = List.of("script:web", "ip:10.1.0.1", "script:shop", "ip:10.1.0.2");
    /** Longer than a failure takes to be noticed, and than the first pause between two rounds of starts. */
    private static final Duration REST = Duration.ofSeconds(20);

    private final Chance chance;
    /** The last start or stop of a resource, or change of the answers. */
    private Moment changed = Moment.START;
    /** Whether the checks have passed everywhere before they last began to fail, so that no node is yet ruled out. */
    private boolean fresh;

    private HealthScenario(Chance chance) {
        this.chance = chance;
    }

    static Simulation of(long seed) {
        var scenario = new HealthScenario(Chance.of(~seed));
        return Scenario.checked(seed, " --health", Scenario.withServices(seed, SERVICES)).with(scenario::watch)
                .faults(Faults.all())
                .faults(new Fault("health", Duration.ofSeconds(20), scene -> scenario.draw(scene.site(), false)))
                .eventually(new EveryServiceRuns(), scenario)
                .afterwards(site -> scenario.fail(site, List.of())).afterwards(site -> scenario.draw(site, true));
    }

    private void watch(Site site) {
        site.agents().watch((_, _, _, operation) -> {
            if (operation.equals("start") || operation.equals("stop")) {
                changed = site.world().time().now();
            }
        });
    }

    private void draw(Site site, boolean afterPasses) {
        int share = chance.oneOf(List.of(0, 500, 500, 1000));
        fresh = afterPasses;
        fail(site, site.nodes().stream().map(node -> node.machine().id()).filter(_ -> chance.permille(share)).toList());
    }

    private void fail(Site site, List<NodeId> nodes) {
        changed = site.world().time().now();
        site.agents().applications().failOn(nodes);
    }

    /** Each service rests with all its resources, and on a node where its check passes if it has had the choice. */
    @Override
    public Optional<String> missing(Site site) {
        var failing = site.agents().applications().failing();
        boolean choice = fresh && failing.size() < site.nodes().size();
        return Optional.of("the services do not come to rest")
                .filter(_ -> changed.until(site.world().time().now()).compareTo(REST) < 0)
                .or(() -> RESOURCES.stream().filter(resource -> site.resources().nodesWith(resource).stream()
                                .allMatch(node -> choice && failing.contains(node))).findFirst()
                        .map(resource -> resource + " does not run, or on a node where its check fails"));
    }
}
