package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.simulation.fault.Administrator.give;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.cman.NodeId;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Administrator;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.world.WorldEvent;

/** Nodes are put hands-off, and their daemons restart under the services. All other faults and updates go on. */
final class HandsOffScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2" keep_orders="%d">
              <service name="db" instances="all"><db name="pg"/><primary><ip address="10.1.0.1"/></primary></service>
              <service name="proxy" instances="2"><script name="proxy" file="/proxy"/></service>
              <service name="app" depend="service:db"><script name="app" file="/app"/></service>
              <service name="web"><ip address="10.1.1.%d"/></service>
              <service name="mail"><ip address="10.1.1.%d"/></service>
            </rm>""";
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final ServiceName MAIL = ServiceName.parse("mail");

    /** The nodes on which mail has been frozen since it last started there. */
    private final Set<NodeId> frozenOn = new TreeSet<>();
    /** Whether cluster.conf has been updated. */
    private boolean edited;

    private HandsOffScenario() {}

    static Simulation of(long seed) {
        var scenario = new HandsOffScenario();
        return Scenario.checked(seed, " --hands-off", conf(seed, 1)).faults(Faults.all())
                .with(site -> site.world().watch(scenario::followMail))
                .faults(List.of(new Fault("hands off", Duration.ofSeconds(20), HandsOffScenario::pause),
                        new Fault("edit", Duration.ofSeconds(40), scene -> scenario.edit(seed, scene))))
                .eventually(HandsOffScenario::notRunning);
    }

    /** Each version gives web the address that mail had. */
    private static String conf(long seed, int version) {
        String conf = Simulation.text(Scenario.fixture(seed))
                .replaceFirst("(?s)<rm .*</rm>", SERVICES.formatted(seed / 8 % 2, version, version + 1))
                .replace("config_version=\"1\"", "config_version=\"" + version + "\"");
        return seed / 4 % 2 == 0 ? conf : Scenario.centrally(conf);
    }

    private void edit(long seed, FaultContext scene) {
        var site = scene.site();
        site.update(ClusterConfig.read(conf(seed, site.present().version() + 1).getBytes(UTF_8)).config()
                .orElseThrow());
        if (!edited) {
            edited = true;
            site.world().time().at(scene.end(), () -> restartOutdatedMail(scene));
        }
    }

    private static Optional<String> notRunning(Site site) {
        var running = site.nodes().stream().flatMap(node -> site.resources().services(node.machine().id()).stream())
                .map(service -> service.replaceFirst("service:(\\w+@?).*", "$1")).sorted().toList();
        var wanted = Stream.concat(Stream.of("app", "db", "mail", "proxy@", "proxy@", "web"),
                site.nodes().stream().map(_ -> "db@")).sorted().toList();
        return Optional.of("these run: " + running).filter(_ -> !running.equals(wanted));
    }

    /** The administrator does not wait for one step before the next. */
    private static void pause(FaultContext scene) {
        var chance = scene.chance();
        var time = scene.site().world().time();
        var all = scene.site().nodes();
        var nodes = chance.permille(400) ? all : List.of(chance.oneOf(all));
        int about = nodes.size() == 1 ? nodes.getFirst().machine().id().number() : 0;
        give(scene, new ServiceOrder.HandsOff(about));
        for (var node : nodes) {
            time.after(chance.between(Duration.ZERO, LONGEST_PAUSE.dividedBy(4)), () -> {
                if (node.isComplete() && time.now().isBefore(scene.end())) {
                    node.restartDaemons(chance.between(Duration.ZERO, LONGEST_PAUSE));
                }
            });
        }
        time.after(chance.between(Duration.ZERO, LONGEST_PAUSE.multipliedBy(3)),
                () -> give(scene, new ServiceOrder.HandsOn(about, false)));
        time.at(scene.end(), () -> endPauses(scene));
    }

    private static void endPauses(FaultContext scene) {
        give(scene, new ServiceOrder.HandsOn(0, false));
        scene.site().world().time().after(ROUND, () -> endPauses(scene));
    }

    private void followMail(WorldEvent event) {
        if (event instanceof WorldEvent.ResourceStarted(var node, var service, _) && service.equals(MAIL.text())) {
            frozenOn.remove(node);
        } else if (event instanceof WorldEvent.OwnRecordsChanged(var node, var records)
                && records.stream().anyMatch(record -> record.name().equals(MAIL) && record.frozen())) {
            frozenOn.add(node);
        }
    }

    /** A service that was frozen during an update keeps its old address until an administrator restarts it. */
    private void restartOutdatedMail(FaultContext scene) {
        var site = scene.site();
        for (var node : site.nodes()) {
            var id = node.machine().id();
            if (frozenOn.contains(id) && site.resources().resources(id, MAIL.text())
                    .contains("ip:10.1.1." + site.present().version())) {
                node.rgmanager().ifPresent(manager ->
                        new Administrator(scene, false).order(manager, ServiceRequest.RESTART, MAIL));
            }
        }
        site.world().time().after(ROUND, () -> restartOutdatedMail(scene));
    }
}
