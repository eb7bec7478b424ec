package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.simulation.draft.RandomConfiguration;
import org.quorate.simulation.fault.Administrator;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.OrdersHold;
import org.quorate.simulation.policy.NothingElseRuns;
import org.quorate.simulation.policy.RulesHold;
import org.quorate.time.Chance;

/** Random services with every rule between them, under all faults, many orders, and updates of rules and policies. */
final class RulesScenario {
    private RulesScenario() {}

    static Simulation of(long seed) {
        var configuration = RandomConfiguration.withRules(Chance.of(~seed));
        var orders = new OrdersHold();
        var remains = new NothingElseRuns();
        var rules = new RulesHold();
        return Scenario.checked(seed, " --rules", new String(configuration.document(), UTF_8))
                .with(orders::watch).with(remains::watch).with(rules::watch).always(orders).faults(Faults.all())
                .faults(Faults.ofServices()).faults(List.of(edits(configuration), checks(), orders(), bans(rules)))
                .servicesLeftAlone().eventually(orders, remains, rules).afterwards(rules::endOrders)
                .afterwards(site -> rules.checkAndBan(site, RandomConfiguration.CHECK, Chance.of(-seed)));
    }

    private static Fault edits(RandomConfiguration configuration) {
        return new Fault("edit", Duration.ofSeconds(30), scene -> {
            configuration.edit();
            scene.site().update(ClusterConfig.read(configuration.document()).config().orElseThrow());
        });
    }

    private static Fault checks() {
        return new Fault("check", Duration.ofSeconds(4), scene -> scene.chance().oneOf(scene.site().nodes()).rgmanager()
                .ifPresent(manager -> manager.checked(RandomConfiguration.CHECK, scene.chance().permille(700))));
    }

    private static Fault bans(RulesHold rules) {
        return new Fault("ban", Duration.ofSeconds(15), scene -> {
            if (!scene.site().services().isEmpty()) {
                var service = scene.chance().oneOf(scene.site().services());
                int node = scene.chance().oneOf(scene.site().nodes()).machine().id().number();
                rules.mayBan(service);
                Administrator.give(scene, scene.chance().oneOf(List.of(new ServiceOrder.LiftBan(service, 0),
                        new ServiceOrder.ResetFailures(service), new ServiceOrder.Ban(service,
                                node, scene.chance().oneOf(List.of(0, 5, 30))))));
            }
        });
    }

    private static Fault orders() {
        return new Fault("more orders", Duration.ofSeconds(8), scene -> new Administrator(scene, false).giveOrder());
    }
}
