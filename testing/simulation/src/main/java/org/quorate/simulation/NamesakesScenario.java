package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.FalseAnswers.Namesake;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.AdminSession;
import org.quorate.simulation.fault.Administrator;
import org.quorate.simulation.fault.Drains;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.Lie;
import org.quorate.simulation.fault.ManagerFaults;
import org.quorate.simulation.invariant.NoLieKeepsDown;
import org.quorate.time.Chance;

/**
 * Nodes that differ: some have a disk or a VM of their own under a shared one's name, and scripts lie. After the
 * faults, an owner is drained, and last of all an owner loses its power for good.
 */
final class NamesakesScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
              <failoverdomains>
                <failoverdomain name="second" ordered="1"><failoverdomainnode name="node2"/></failoverdomain>
                <failoverdomain name="pair" restricted="1" ordered="1"><failoverdomainnode name="node1" priority="1"/>
                  <failoverdomainnode name="node2" priority="2"/></failoverdomain>
              </failoverdomains>
              <service name="app"><script name="app" file="/app"/></service>
              <service name="files" domain="pair"><fs name="files" device="/dev/sdb"/><ip address="10.1.0.1"/>
                <script name="files" file="/files"/></service>
              <service name="job" domain="pair" depend="service:web"><script name="job" file="/job"/></service>
              <service name="store" recovery="relocate"><fs name="store" device="/dev/sdc"/>
                <script name="store" file="/store"/></service>
              <service name="web" domain="second"><ip address="10.1.0.2"/><script name="web" file="/web"/></service>
              <vm name="guest" domain="pair"/>
            </rm>""";
    private static final String VM = "vm:guest";
    private static final SortedMap<String, List<String>> RESOURCES = new TreeMap<>(Map.of(
            "service:app", List.of("script:app"), "service:files", List.of("fs:files", "ip:10.1.0.1", "script:files"),
            "service:job", List.of("script:job"), "service:store", List.of("fs:store", "script:store"),
            "service:web", List.of("ip:10.1.0.2", "script:web"), VM, List.of(VM)));
    private static final List<String> RESTRICTED = List.of("service:files", "service:job", VM);
    private static final List<String> SCRIPTS = List.of("app", "files", "job", "store", "web");
    private static final ServiceOrder CHECK_NOW = new ServiceOrder.Probe(List.of(), false);
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final Chance chance;
    private final Drains drains;

    private NamesakesScenario(Chance chance, Drains drains) {
        this.chance = chance;
        this.drains = drains;
    }

    static Simulation of(long seed) {
        String conf = Scenario.withServices(seed, SERVICES);
        var scenario = new NamesakesScenario(Chance.of(~seed), new Drains(conf));
        var invariant = new NoLieKeepsDown(RESOURCES);
        return Scenario.checked(seed, " --namesakes", conf).with(scenario::differ)
                .with(site -> invariant.watch(site, (node, service) -> isInDomain(node, service)
                        && !site.present().node("node" + node.number()).orElseThrow().maintenance()))
                .faults(List.of(Faults.crashes(), Faults.daemonCrashes(), Faults.shutDowns(), ManagerFaults.blackouts(),
                        ManagerFaults.stoppedManagers(), scenario.drains.fault(), checks(), bans(), lostAddresses()))
                .faults(moves()).withoutOtherOrders()
                .always(invariant).eventually(EveryServiceRuns::missingDaemons, invariant)
                .afterwards(scenario::drainOwner).afterwards(site -> scenario.drains.set(site, List.of()))
                .leftToItselfAfter(scenario::cutOwner, invariant);
    }

    private static boolean isInDomain(NodeId node, String service) {
        return node.number() <= 2 || !RESTRICTED.contains(service);
    }

    private void differ(Site site) {
        site.nodes().forEach(SimulatedNode::runsNoLockUser);
        for (String name : SCRIPTS) {
            if (chance.permille(400)) {
                String other = chance.oneOf(SCRIPTS.stream().filter(one -> !one.equals(name)).toList());
                chance.oneOf(List.of(Lie.values())).begin(site, "script:" + name, "script:" + other, chance);
            }
        }
        for (int left = chance.between(0, 3); left > 0; left--) {
            String service = chance.oneOf(List.of("service:files", "service:files", "service:store", VM));
            var node = chance.oneOf(site.nodes()).machine().id();
            var when = chance.permille(500) ? Duration.ZERO
                    : chance.between(Duration.ZERO, Duration.ofMinutes(Scenario.MINUTES));
            site.world().time().after(when, () -> addNamesake(site, node, service));
        }
    }

    /**
     * A name changes its meaning only while the node does not use it. On the wrong disk, the program misses its data.
     * Nothing shows that the wrong VM runs, so no node that may run the VM has another.
     */
    private void addNamesake(Site site, NodeId node, String service) {
        var resources = RESOURCES.get(service);
        if (site.resources().services(node).contains(service) || service.equals(VM) && isInDomain(node, service)) {
            return;
        }
        var namesake = service.equals(VM) ? Namesake.IN_PLACE : chance.oneOf(List.of(Namesake.values()));
        site.world().trace().say("fault", "node " + node + " has its own " + resources.getFirst() + " " + namesake);
        site.agents().falseAnswers().add(node, resources.getFirst(), namesake);
        if (!service.equals(VM)) {
            site.agents().breakStart(node, resources.getLast());
        }
    }

    private static Fault checks() {
        return new Fault("check --now", Duration.ofSeconds(15), scene -> Administrator.give(scene, CHECK_NOW));
    }

    /** Nobody stops a service, because a finding by name may refuse the order that would start it again. */
    private static Fault moves() {
        return new Fault("move", Duration.ofSeconds(25), scene -> new AdminSession(scene.site(), scene.chance()).ask(
                scene.chance().oneOf(List.of(ServiceRequest.RELOCATE, ServiceRequest.RESTART, ServiceRequest.MIGRATE)),
                new ServiceName(scene.chance().oneOf(RESOURCES.keySet())),
                scene.chance().between(0, scene.site().nodes().size()), () -> { }));
    }

    private static Fault bans() {
        return new Fault("ban", Duration.ofSeconds(30), scene -> Administrator.give(scene, new ServiceOrder.Ban(
                new ServiceName(scene.chance().oneOf(RESOURCES.keySet())),
                scene.chance().oneOf(scene.site().nodes()).machine().id().number(), scene.chance().between(3, 20))));
    }

    /** Only addresses die: nobody could notice the end of a program whose script lies. */
    private static Fault lostAddresses() {
        return new Fault("lost address", Duration.ofSeconds(40), scene -> {
            var resources = scene.site().resources();
            String service = scene.chance().oneOf(List.of("service:files", "service:web"));
            RESOURCES.get(service).stream().filter(resource -> resource.startsWith("ip:")).forEach(address ->
                    resources.nodesWith(address).forEach(node -> {
                        scene.site().world().trace().say("fault", address + " is lost on node " + node);
                        resources.stopped(node, service, address);
                    }));
        });
    }

    private void drainOwner(Site site) {
        checkNow(site);
        site.world().time().after(A_WHILE, () -> drains.set(site, List.of(someOwner(site))));
    }

    private void cutOwner(Site site) {
        checkNow(site);
        site.world().time().after(A_WHILE, () -> site.world().machine(someOwner(site)).dismantle());
    }

    private void checkNow(Site site) {
        chance.oneOf(site.nodes()).rgmanager().ifPresent(manager -> manager.order(CHECK_NOW));
    }

    /** Any node, if the drawn service runs nowhere. */
    private NodeId someOwner(Site site) {
        return site.resources().nodesWith(chance.oneOf(RESOURCES.values()).getFirst()).stream().findFirst()
                .orElseGet(() -> chance.oneOf(site.nodes()).machine().id());
    }
}
