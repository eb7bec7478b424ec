package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.ARRIVED;

import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;

/** Members that a VM was sent to, and that still expect it though it is not being sent any more. */
public final class MigrationTargets {
    private final ServiceName service;
    private final CoreContext context;
    private final PeerCalls peerCalls;
    /** Nodes that may still hold the migration lock and are yet to be told that the VM is not coming. */
    private final SortedSet<Integer> expecting = new TreeSet<>();

    MigrationTargets(ServiceName service, CoreContext context, PeerCalls peerCalls) {
        this.service = service;
        this.context = context;
        this.peerCalls = peerCalls;
    }

    /** A migration to a member is over; if the VM went there, its lock follows. */
    void ended(int target) {
        if (context.record(service).owner() != target) {
            expecting.add(target);
        }
    }

    /** The manager before this one, or whoever had it before, may have begun to send it, to whomever. */
    public void mayHaveBegun() {
        if (context.policy(service).migratable()) {
            expecting.addAll(context.configuration().nodes().keySet());
            expecting.remove(context.self());
        }
    }

    /**
     * It is not being sent, and its lock is held: whoever expects it is to look and expect it no more. Who cannot be
     * asked now, or does not know, is asked later.
     */
    void noMore() {
        expecting.stream().filter(context::isOnline).toList().forEach(target -> {
            expecting.remove(target);
            peerCalls.ask(target, ARRIVED, service, 0, RequestPurpose.PLAIN, "its migration has ended", answer -> {
                if (answer.result() != ServiceResult.NO && answer.result() != ServiceResult.YES) {
                    expecting.add(target);
                }
            });
        });
    }
}
