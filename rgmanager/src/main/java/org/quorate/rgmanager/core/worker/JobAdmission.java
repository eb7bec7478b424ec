package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.ARRIVED;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.START;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_RECOVER;
import static org.quorate.protocol.rgmanager.ServiceRequest.START_REMOTE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS;
import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS_ELSEWHERE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_EXITING;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/**
 * Decides whether a job may wait in a worker's queue. This is the guard against deadlock: workers on different members
 * ask each other to start a service, so a job is refused if its sender could be what this worker waits for.
 *
 * @param awaitsStart   whether the worker waits for another member's answer to a start
 * @param reconfiguring whether a new configuration is taking effect for the service
 */
record JobAdmission(JobQueue queue, boolean awaitsStart, boolean reconfiguring) {
    /** The result with which a job is refused at once; empty if it may wait. The first rule that applies decides. */
    Optional<ServiceResult> refusal(Job job) {
        boolean fromPeer = job.origin() instanceof Job.Origin.Peer;
        boolean remoteStart = asks(job, START_REMOTE, START_RECOVER);
        // The last request of a cycle always finds its receiver waiting, so this rule breaks every cycle of starts.
        if (fromPeer && awaitsStart && (remoteStart || asks(job, ENABLE))) {
            return Optional.of(ServiceResult.DEADLOCK);
        }
        // The update may wait for the sender. The sender asks again, as if this member did not know the service yet.
        if (fromPeer && reconfiguring && remoteStart) {
            return Optional.of(ServiceResult.NO_SERVICE);
        }
        // The sender of a question about a VM may be doing what this member waits for, and can ask again.
        if (asks(job, STATUS_ELSEWHERE, ARRIVED) && (!queue.isEmpty() || fromPeer && reconfiguring)) {
            return Optional.of(ServiceResult.TRY_AGAIN);
        }
        if (queue.isClosed() || asks(job, STATUS) && (isDoing(STATUS) || queue.hasWaiting(one -> asks(one, STATUS)))) {
            return Optional.of(ServiceResult.TRY_AGAIN);
        }
        // As in RHCS, a start is refused already while the current job may yet come to ask other members.
        if (isDoing(START) && remoteStart || isDoing(RELOCATE) && (remoteStart || asks(job, RELOCATE, START, ENABLE))) {
            return Optional.of(ServiceResult.DEADLOCK);
        }
        // This manager's own jobs have nobody to answer to, and an administrator's stop ends the relocation.
        boolean mayFollowMove = asks(job, INIT, STOP_EXITING) || job.isOwn() || job.endsWaiting();
        return isDoing(RELOCATE) && !mayFollowMove ? Optional.of(ServiceResult.TRY_AGAIN) : Optional.empty();
    }

    private boolean isDoing(ServiceRequest request) {
        return queue.current().filter(job -> job.request() == request).isPresent();
    }

    private static boolean asks(Job job, ServiceRequest... requests) {
        return List.of(requests).contains(job.request());
    }
}
