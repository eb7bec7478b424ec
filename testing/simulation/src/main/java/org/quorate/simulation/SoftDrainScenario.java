package org.quorate.simulation;

import java.util.Optional;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Faults;

/** A patch has left node1 drained, and has no driver any more. All faults happen, and nobody resumes that node. */
final class SoftDrainScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="node1" priority="1"/>
            <failoverdomainnode name="node2" priority="2"/></failoverdomain>
            <failoverdomain name="only" restricted="1"><failoverdomainnode name="node1"/></failoverdomain>
            </failoverdomains>
            <service name="web" domain="first"><ip address="10.1.0.1"/><script name="web" file="/web"/></service>
            <service name="bound" domain="only"><ip address="10.1.0.2"/><script name="bound" file="/bound"/></service>
            </rm>""";

    private SoftDrainScenario() {}

    static Simulation of(long seed) {
        String conf = Scenario.withServices(seed, SERVICES)
                .replace(" nodeid=\"1\"", " nodeid=\"1\" maintenance=\"soft\"");
        return Scenario.checked(seed, " --soft-drain", conf).faults(Faults.all())
                .eventually(new EveryServiceRuns(), SoftDrainScenario::needlessUse);
    }

    private static Optional<String> needlessUse(Site site) {
        return Optional.of("service:web runs on the drained node, although it has another place")
                .filter(_ -> site.resources().services(new NodeId(1)).contains("service:web"));
    }
}
