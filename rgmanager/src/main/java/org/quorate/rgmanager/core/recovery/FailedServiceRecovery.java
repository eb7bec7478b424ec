package org.quorate.rgmanager.core.recovery;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.tracking.Watchlist;

/**
 * The end of the state failed, once the node that could not stop the service is fenced. A clean leave proves nothing:
 * the resources may still run there. So only members that saw the node fail act, and the first write counts.
 */
public final class FailedServiceRecovery {
    private final CoreContext context;
    /** The failed services whose last owner this member has seen fail, with the write that it has sent for each. */
    private final SortedMap<ServiceName, Sent> lost = new TreeMap<>();
    private final Watchlist changed;

    /** A write is lost with its epoch, and void if another one replaced that version first. */
    private record Sent(long epoch, long version) {
        static final Sent NOTHING = new Sent(0, 0);
    }

    public FailedServiceRecovery(CoreContext context) {
        this.context = context;
        changed = context.changes().watch("failed services", service -> isLost(service) != lost.containsKey(service)
                || lost.containsKey(service) && isToRecover(service));
    }

    /** A node may be fenced, or back from a reboot, before the managers agree again. */
    public void installed(Epoch epoch) {
        // The agreement that follows touches all services.
        if (epoch.quorate()) {
            failed(node -> epoch.victims().stream().anyMatch(victim -> victim.id().number() == node)
                    || epoch.left().stream().anyMatch(gone -> gone.id().number() == node && !gone.clean()));
        } else {
            // The service may run and fail again before this member hears of it.
            lost.clear();
        }
    }

    private void failed(IntPredicate node) {
        context.records().where(one -> one.record().is(FAILED) && node.test(one.record().lastOwner()))
                .forEach(one -> lost.putIfAbsent(one.record().name(), Sent.NOTHING));
    }

    public void look() {
        if (!context.agreed()) {
            return;
        }
        for (var service : changed.take()) {
            if (!isLost(service)) {
                lost.remove(service);
                continue;
            }
            lost.putIfAbsent(service, Sent.NOTHING);
            if (isToRecover(service)) {
                recover(context.records().find(service).orElseThrow());
            }
        }
    }

    private boolean isLost(ServiceName service) {
        var record = context.record(service);
        return record.is(FAILED) && (lost.containsKey(service) || context.members().isVictim(record.lastOwner())
                || context.members().settled().contains(record.lastOwner()));
    }

    private boolean isToRecover(ServiceName service) {
        return !context.members().isVictim(context.record(service).lastOwner())
                && context.records().note(service).intent() != Intent.UNKNOWN
                && !writeOf(service).equals(lost.get(service));
    }

    private Sent writeOf(ServiceName service) {
        return new Sent(context.members().epoch(), context.records().version(service));
    }

    private void recover(VersionedRecord written) {
        var record = written.record();
        var intent = written.note().intent();
        lost.put(record.name(), writeOf(record.name()));
        boolean byPolicy = intent == Intent.RUN && context.policy(record.name()).waitsAfterFailure();
        var next = record.in(byPolicy || intent == Intent.DISABLE ? DISABLED : STOPPED, context.wallSeconds());
        String why = context.nameOf(record.lastOwner()) + ", where it failed, is fenced"
                + (byPolicy ? "; recovery policy disable" : "");
        context.tell(new GroupMessage.Write(next, written.version() + 1, intent == Intent.RUN, false,
                new Decisions(context).of(record, next, byPolicy ? ServiceRequest.STOP : ServiceRequest.DISABLE, why)));
    }
}
