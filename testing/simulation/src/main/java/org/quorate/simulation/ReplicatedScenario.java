package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.KeptApart;
import org.quorate.simulation.invariant.OrdersHold;

/** A replicated database, instances and rules between services, under all faults and with changes of cluster.conf. */
final class ReplicatedScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
              <service name="db" instances="all" recovery="%s"><db name="pg" port="%d"/>
                <primary><ip address="10.1.0.%d"/></primary></service>
              <service name="app" with="db"><script name="app" file="/app"/></service>
              <service name="proxy" instances="all"><script name="proxy" file="/proxy"/></service>
              <service name="front" with="proxy" apart="mail"><ip address="10.1.1.1"/></service>
              <service name="mail"><ip address="10.1.1.2"/></service>
            </rm>""";

    private ReplicatedScenario() {}

    /** Every other group of four seeds has central processing. In the end the primary's node fails once more. */
    static Simulation of(long seed) {
        var orders = new OrdersHold();
        return Scenario.checked(seed, " --replicated", conf(seed, 1))
                .with(orders::watch).always(orders).eventually(orders)
                .always(new KeptApart("service:front", "service:mail"))
                .faults(Faults.all()).faults(List.of(Faults.staleReplicas(), edits(seed)))
                .eventually(new EveryServiceRuns(), ReplicatedScenario::misplaced)
                .leftToItselfAfter(site -> holders(site, "service:db").forEach(SimulatedNode::reboot),
                        ReplicatedScenario::misplaced);
    }

    /** Odd versions change the content of the primary, and even ones the instances. */
    static String conf(long seed, int version) {
        String rm = SERVICES.formatted(seed / 8 % 2 == 0 ? "restart" : "relocate", version / 2, (version + 1) / 2);
        String conf = Simulation.text(Scenario.fixture(seed)).replaceFirst("(?s)<rm .*</rm>", rm)
                .replace("config_version=\"1\"", "config_version=\"" + version + "\"");
        return seed / 4 % 2 == 0 ? conf : Scenario.centrally(conf);
    }

    private static Fault edits(long seed) {
        return new Fault("edit", Duration.ofSeconds(60), scene -> scene.site().update(ClusterConfig.read(
                conf(seed, scene.site().present().version() + 1).getBytes(UTF_8)).config().orElseThrow()));
    }

    private static Optional<String> misplaced(Site site) {
        var primary = holders(site, "service:db");
        if (primary.stream().noneMatch(node -> site.resources().isRunning(node.machine().id(), "service:db",
                "role:pg"))) {
            return Optional.of("no database is promoted");
        }
        return Optional.of("service:app is not with service:db")
                .filter(_ -> !primary.equals(holders(site, "service:app")));
    }

    private static List<SimulatedNode> holders(Site site, String service) {
        return site.nodes().stream().filter(node -> site.resources().services(node.machine().id()).contains(service))
                .toList();
    }
}
