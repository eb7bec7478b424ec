package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.daemon.ServiceLocks;
import org.quorate.simulation.draft.RandomConfiguration;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.ManagerFaults;
import org.quorate.simulation.invariant.LockOutlastsResources;
import org.quorate.simulation.invariant.NoTwoOwners;
import org.quorate.simulation.invariant.OneResourceOneNode;
import org.quorate.time.Chance;

/**
 * Service records are written at random, among all other faults and updates. Only the locks are judged: a cluster whose
 * records lie cannot show its services truthfully, or know which to start.
 */
final class WrongRecordsScenario {
    private WrongRecordsScenario() {}

    /** The seed draws the services, or takes the replicated ones. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var drawn = new RandomConfiguration(chance.branch());
        boolean replicated = chance.permille(200);
        var conf = replicated ? ReplicatedScenario.conf(seed, 1).getBytes(UTF_8) : drawn.document();
        var one = new OneResourceOneNode();
        return Simulation.of(seed, seed + " --wrong-records", conf).with(site -> one.sharing(site::isShared))
                .always(one, new NoTwoOwners(), new LockOutlastsResources(ServiceLocks::resourceOf))
                .faults(ManagerFaults.wrongRecords()).faults(Faults.all())
                .faults(replicated ? List.of() : List.of(edits(drawn)));
    }

    private static Fault edits(RandomConfiguration drawn) {
        return new Fault("edit", Duration.ofSeconds(20), scene -> {
            drawn.edit();
            scene.site().update(ClusterConfig.read(drawn.document()).config().orElseThrow());
        });
    }
}
