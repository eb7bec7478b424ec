package org.quorate.simulation.invariant;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.world.WorldEvent;

/**
 * After a start has failed, no record says started until another start has begun. Dependents, followers, commands and
 * notifications all read the record. A VM is exempt: its agent may find that it runs after all.
 *
 * <p>Notes that the simulator has rolled back may themselves say started. A manager adopts such a service under its
 * lock until the first check, so a start that failed before them is not held against it.
 */
public final class FailedStartNeverRuns implements Invariant {
    /** The services whose record says starting, each with its owner. */
    private final Set<Attempt> starting = new HashSet<>();
    /** Those whose last start has failed. */
    private final Set<Attempt> failed = new HashSet<>();

    private record Attempt(NodeId node, String service) {}

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.AgentFailed(var node, var service, _, var operation)
                && List.of("start", "promote").contains(operation) && !service.startsWith("vm:")
                && starting.contains(new Attempt(node, service))) {
            failed.add(new Attempt(node, service));
        } else if (happening instanceof WorldEvent.OwnRecordsChanged(var node, var records)) {
            var now = attempts(node, records, ServiceState.STARTING);
            now.stream().filter(attempt -> !starting.contains(attempt)).forEach(failed::remove);
            starting.removeIf(attempt -> attempt.node().equals(node));
            starting.addAll(now);
            return attempts(node, records, ServiceState.STARTED).stream().filter(failed::contains).findFirst()
                    .map(one -> "failed start: " + one.service() + " is recorded as started on node " + node);
        } else if (happening instanceof WorldEvent.NotesRolledBack(var node)) {
            failed.removeIf(attempt -> attempt.node().equals(node));
        } else if (happening instanceof WorldEvent.PoweredOff(var node)) {
            starting.removeIf(attempt -> attempt.node().equals(node));
        }
        return Optional.empty();
    }

    private static List<Attempt> attempts(NodeId node, List<ServiceRecord> records, ServiceState state) {
        return records.stream().filter(record -> record.is(state))
                .map(record -> new Attempt(node, record.name().text())).toList();
    }
}
