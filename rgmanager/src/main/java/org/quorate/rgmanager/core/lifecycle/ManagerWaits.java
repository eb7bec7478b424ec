package org.quorate.rgmanager.core.lifecycle;

import java.util.List;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.worker.Workers;

/** The daemons that this manager waits for. cmand asks for them, and decides what becomes of a silent one. */
public final class ManagerWaits {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Workers workers;
    private final EpochSync sync;

    public ManagerWaits(CoreContext context, PeerCalls peerCalls, Workers workers, EpochSync sync) {
        this.context = context;
        this.peerCalls = peerCalls;
        this.workers = workers;
        this.sync = sync;
    }

    public Pulse.Waits answer(PulseQuestion question) {
        var missed = context.agreed() ? List.<Integer>of() : sync.missing();
        return new Pulse.Waits(question.silent().stream().filter(node -> holdsUpAService(node.number())).toList(),
                missed.stream().filter(node -> node != context.self()).map(NodeId::new).toList(),
                workers.busy().stream().anyMatch(this::awaitsLock));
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
