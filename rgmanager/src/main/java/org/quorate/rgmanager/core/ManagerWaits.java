package org.quorate.rgmanager.core;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.NodeId;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.wire.pulse.Pulse;
import org.quorate.wire.pulse.PulseQuestion;

/** The daemons that this manager waits for. cmand asks for them, and decides what becomes of a silent one. */
final class ManagerWaits {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Workers workers;
    private final EpochSync sync;
    /** The members whose cmand does not watch their manager, as of the last question. */
    private List<NodeId> unwatched = List.of();
    /** The id of the last probe of each node that has been in {@link #unwatched}. */
    private final SortedMap<Integer, Long> probes = new TreeMap<>();

    ManagerWaits(CoreContext context, PeerCalls peerCalls, Workers workers, EpochSync sync) {
        this.context = context;
        this.peerCalls = peerCalls;
        this.workers = workers;
        this.sync = sync;
    }

    Pulse.Waits answer(PulseQuestion question) {
        unwatched = question.unwatched();
        var missed = context.agreed() ? probes.keySet().stream().filter(this::owesAnswer).toList() : sync.missing();
        return new Pulse.Waits(question.silent().stream().filter(node -> holdsUpAService(node.number())).toList(),
                missed.stream().filter(node -> node != context.self()).map(NodeId::new).toList(),
                workers.busy().stream().anyMatch(this::awaitsLock));
    }

    /** Asks the managers that nobody else watches for a sign of life. */
    void probe() {
        unwatched.stream().map(NodeId::number).filter(node -> context.agreed() && takesPart(node) && !owesAnswer(node))
                .forEach(node -> probes.put(node, peerCalls.probe(node)));
    }

    private boolean owesAnswer(int node) {
        return probes.containsKey(node) && peerCalls.isOpen(probes.get(node));
    }

    private boolean takesPart(int node) {
        return context.members().managers().containsKey(node);
    }

    private boolean awaitsLock(ServiceName service) {
        var lock = workers.of(service).lock();
        return lock.isWanted() && !lock.isHeld() || context.parts().awaited(service).isPresent();
    }

    private boolean holdsUpAService(int node) {
        boolean decides = sync.missing().contains(node) || context.members().steward() == node;
        return takesPart(node) && (peerCalls.awaited().contains(node) || context.records().all().stream()
                .map(VersionedRecord::record).filter(this::needsRecovery)
                .anyMatch(record -> decides || record.owner() == node || record.lastOwner() == node));
    }

    private boolean needsRecovery(ServiceRecord record) {
        if (!context.configuration().has(record.name()) || record.is(ServiceState.DISABLED, ServiceState.FAILED)) {
            return false;
        }
        if (record.is(ServiceState.STARTED)) {
            return sync.hasDeparted(record.owner());
        }
        return !record.is(ServiceState.STOPPED) || !context.targets().of(record.name()).isAtRest();
    }
}
