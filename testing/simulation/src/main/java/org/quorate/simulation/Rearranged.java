package org.quorate.simulation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.draft.Rearrangement;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.FrozenIsLeftAlone;
import org.quorate.simulation.invariant.Invariant;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** Services are renamed, taken apart, frozen and removed while everything else goes wrong as well. */
public final class Rearranged {
    private static final Duration TIDYING = Duration.ofSeconds(10);

    private Rearranged() {}

    /** The simulation that a seed alone stands for. */
    public static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var fixture = chance.oneOf(List.of("three-nodes.conf", "four-nodes.conf"));
        var text = Scenario.conf(seed, fixture);
        var arrangement = new Rearrangement(chance,
                chance.permille(250) ? Scenario.centrally(text) : text);
        var frozen = new Frozen();
        return Scenario.checked(seed, " --rearranged", new String(arrangement.document(), StandardCharsets.UTF_8))
                .with(frozen::watch)
                .with(site -> seeToOldNames(site, arrangement))
                .faults(Faults.all()).faults(List.of(freezes(), edits(arrangement, chance.branch())))
                .always(frozen).eventually(new EveryServiceRuns());
    }

    /** Known as soon as there is a site. */
    private static final class Frozen implements Invariant {
        private FrozenIsLeftAlone rule;

        void watch(Site site) {
            rule = new FrozenIsLeftAlone(site.resources());
            site.agents().watch(rule::operated);
        }

        @Override
        public Optional<String> judge(WorldEvent happening) {
            return rule == null ? Optional.empty() : rule.judge(happening);
        }
    }

    /** Several updates may follow each other at once. */
    private static Fault edits(Rearrangement arrangement, Chance chance) {
        return new Fault("edits", Duration.ofSeconds(12), scene -> {
            var later = Duration.ZERO;
            int many = chance.permille(600) ? 1 : chance.between(2, 4);
            for (int i = 0; i < many; i++) {
                scene.site().world().time().after(later, () -> {
                    arrangement.edit();
                    scene.site().update(ClusterConfig.read(arrangement.document()).config().orElseThrow());
                });
                later = later.plus(chance.between(Duration.ofMillis(5), Duration.ofSeconds(3)));
            }
        });
    }

    private static Fault freezes() {
        return new Fault("freeze", Duration.ofSeconds(25), scene -> {
            var services = scene.site().services();
            if (!services.isEmpty()) {
                ask(scene.site(), scene.chance().permille(700) ? ServiceRequest.FREEZE : ServiceRequest.UNFREEZE,
                        scene.chance().oneOf(services));
            }
        });
    }

    private static void ask(Site site, ServiceRequest order, ServiceName service) {
        var world = site.world();
        site.nodes().stream().flatMap(node -> node.rgmanager().stream()).findFirst().ifPresent(manager -> {
            world.happened(new WorldEvent.Ordered(order, service.text()));
            manager.ask(new RgRequest.Act(order, service, 0, false), reply -> {
                if (reply instanceof RgReply.Ended(var result, _, _)) {
                    world.happened(new WorldEvent.OrderEnded(order, service.text(), result));
                }
            });
        });
    }

    /** In the end somebody does what rgmanager says of services that are still in the way and have no name any more. */
    static void seeToOldNames(Site site, Rearrangement arrangement) {
        var end = Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES)).plus(TIDYING);
        site.world().time().at(end, () -> tidy(site, arrangement));
    }

    private static void tidy(Site site, Rearrangement arrangement) {
        if (!restarted(site)) {
            // What was frozen runs by the cluster.conf of then until it is stopped.
            site.services().forEach(service -> ask(site, ServiceRequest.RESTART, service));
        }
        arrangement.names().stream().map(ServiceName::new).filter(old -> !site.services().contains(old))
                .forEach(old -> {
                    ask(site, ServiceRequest.UNFREEZE, old);
                    ask(site, ServiceRequest.DISABLE, old);
                });
        site.world().time().after(TIDYING, () -> tidy(site, arrangement));
    }

    /** Only in the first rounds: it is to run in the end. */
    private static boolean restarted(Site site) {
        return !site.world().time().now().isBefore(Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES))
                .plus(TIDYING.multipliedBy(6)));
    }
}
