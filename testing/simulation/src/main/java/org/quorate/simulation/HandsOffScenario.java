package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.simulation.fault.Administrator.give;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.OrdersHold;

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

    /** Whether cluster.conf has been updated. */
    private boolean edited;

    private HandsOffScenario() {}

    static Simulation of(long seed) {
        var scenario = new HandsOffScenario();
        var orders = new OrdersHold();
        return Scenario.checked(seed, " --hands-off", conf(seed, 1)).faults(Faults.all())
                .faults(List.of(new Fault("hands off", Duration.ofSeconds(20), HandsOffScenario::pause),
                        new Fault("power cut in a pause", Duration.ofSeconds(90), HandsOffScenario::loseInPause),
                        new Fault("edit", Duration.ofSeconds(40), scene -> scenario.edit(seed, scene))))
                .with(orders::watch).always(orders).eventually(HandsOffScenario::notRunning, orders);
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
            site.world().time().at(scene.end(), () -> endPauses(scene));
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
                () -> resume(scene, about));
        time.at(scene.end(), () -> endPauses(scene));
    }

    /** The node is resumed while it is a victim, fenced and still off, or back. */
    private static void loseInPause(FaultContext scene) {
        var chance = scene.chance();
        var time = scene.site().world().time();
        var node = chance.oneOf(scene.site().nodes());
        int id = node.machine().id().number();
        give(scene, new ServiceOrder.HandsOff(id));
        time.after(chance.between(Duration.ZERO, ROUND), () -> {
            if (node.isComplete() && time.now().isBefore(scene.end())) {
                node.machine().powerOff();
                time.after(chance.between(ROUND, LONGEST_PAUSE.multipliedBy(3)), node.machine()::powerOn);
            }
            time.after(chance.between(Duration.ZERO, LONGEST_PAUSE.multipliedBy(2)), () -> resume(scene, id));
        });
        time.at(scene.end(), () -> endPauses(scene));
    }

    /** The orders of {@code quorate resume}. */
    private static void resume(FaultContext scene, int node) {
        give(scene, new ServiceOrder.ApplyUpdates(node));
        give(scene, new ServiceOrder.HandsOn(node, false));
    }

    private static void endPauses(FaultContext scene) {
        resume(scene, 0);
        scene.site().world().time().after(ROUND, () -> endPauses(scene));
    }
}
