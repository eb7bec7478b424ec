package org.quorate.rgmanager.core.worker;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.state.PeerCalls;

/**
 * A request that waits for a service's worker, or is being carried out.
 *
 * @param request the verb
 * @param target  node id of the member that it is about, 0 for none
 * @param purpose what the request means beyond its verb
 * @param origin  who awaits the answer
 * @param why     for the log
 * @param resource the path of the one resource that is to be restarted; empty for a job about the whole service
 * @param reload  the name of the resource that is to be reloaded, which is empty for all; absent for any other job
 */
public record Job(ServiceRequest request, int target, RequestPurpose purpose, Origin origin, String why,
        String resource, Optional<String> reload) {
    private static final Set<ServiceRequest> END_A_CHECK = EnumSet.of(ServiceRequest.STOP, ServiceRequest.STOP_USER,
            ServiceRequest.STOP_EXITING, ServiceRequest.DISABLE, ServiceRequest.RESTART, ServiceRequest.RELOCATE,
            ServiceRequest.MIGRATE, ServiceRequest.FREEZE);

    /** A job about the whole service. */
    public Job(ServiceRequest request, int target, RequestPurpose purpose, Origin origin, String why) {
        this(request, target, purpose, origin, why, "", Optional.empty());
    }

    /** The restart of one resource. As after any conditional start, a check follows at once if it fails. */
    public static Job ofResource(String path, Origin origin, String why) {
        return new Job(ServiceRequest.CONDITIONAL_START, 0, RequestPurpose.PLAIN, origin, why, path, Optional.empty());
    }

    /** The reload of the resource of this name, or of all. A check follows at once if it fails. */
    public static Job ofReload(String name, Origin origin, String why) {
        return new Job(ServiceRequest.CONDITIONAL_START, 0, RequestPurpose.PLAIN, origin, why, "", Optional.of(name));
    }

    /** Whether the job applies a new configuration. The service's other jobs wait meanwhile. */
    public boolean isForChange() {
        return origin instanceof Origin.Change;
    }

    /** A change waits for the stop of an instance, so it must not hold back what that stop waits for. */
    boolean mayBeginDuringChange() {
        return isForChange() || origin instanceof Origin.Instance;
    }

    /** Whether the job is a requested stop or disable, which ends the wait of a pending start. */
    boolean endsWaiting() {
        return (request == ServiceRequest.DISABLE || request == ServiceRequest.STOP_USER) && !isOwn();
    }

    /** Whether the job is a move or a restart that somebody else has asked for. */
    boolean isOrderedMove() {
        return (request == ServiceRequest.RELOCATE || request == ServiceRequest.RESTART) && !isOwn();
    }

    /** Whether the job makes the result of a running status check pointless. */
    boolean endsCheck() {
        return END_A_CHECK.contains(request) || !resource.isEmpty() || reload.isPresent();
    }

    /** Whether the job is a requested enable, which goes on even if its sender stops waiting. */
    boolean isAskedStart() {
        return request == ServiceRequest.ENABLE && !isOwn();
    }

    /** Whether another manager asks for a start here, and keeps its own worker busy until it has the answer. */
    public boolean isRemoteStart() {
        return origin instanceof Origin.Peer
                && (request == ServiceRequest.START_REMOTE || request == ServiceRequest.START_RECOVER);
    }

    /** A copy of this job whose answer nobody awaits. */
    Job detached() {
        return new Job(request, target, purpose, new Origin.Self(), why);
    }

    /** The source of a job, which also gets its answer. */
    public sealed interface Origin {
        /** This manager itself: nobody awaits an answer. */
        record Self() implements Origin {}

        /** This manager's reconciler. */
        record Reconciler() implements Origin {}

        /** This manager, since what the service depends on does not run; if it does again by then, nothing is due. */
        record Dependency() implements Origin {}

        /** This manager, to take a new configuration into use. */
        record Change() implements Origin {}

        /** This manager, since the stop of the primary's instance waits for it. */
        record Instance() implements Origin {}

        /** This manager, since resources may run here against the service's record. */
        record Stray() implements Origin {}

        /** This manager, to apply the updates that the service has missed. */
        record Resume() implements Origin {}

        /** A client on this node. */
        record Client(long number) implements Origin {}

        /** Another manager. */
        record Peer(PeerCalls.Key question) implements Origin {}
    }

    /** A job that this manager gives itself. */
    public static Job own(ServiceRequest request, int target, String why) {
        return new Job(request, target, RequestPurpose.PLAIN, new Origin.Self(), why);
    }

    /** The first check of a service that the previous manager left running. */
    public static Job afterAdoption() {
        return new Job(ServiceRequest.STATUS, 0, RequestPurpose.AFTER_ADOPTION, new Origin.Self(),
                "rgmanager has just started");
    }

    /** A job of this manager's reconciler. */
    public static Job ofReconciler(ServiceRequest request, int target, String why) {
        var purpose = request == ServiceRequest.START ? RequestPurpose.RECONCILER_CHOSE : RequestPurpose.PLAIN;
        return new Job(request, target, purpose, new Origin.Reconciler(), why);
    }

    public boolean isOfReconciler() {
        return origin instanceof Origin.Reconciler;
    }

    /** The stop of resources that may run here against the service's record. */
    static Job forStrays() {
        return new Job(ServiceRequest.STOP, 0, RequestPurpose.PLAIN, new Origin.Stray(),
                "its record does not give it to this node");
    }

    /** A service is to stop since what it depends on does not run. */
    public static Job ownForDependency(String why) {
        return new Job(ServiceRequest.STOP, 0, RequestPurpose.PLAIN, new Origin.Dependency(), why);
    }

    /** Whether the job is a stop for a missing dependency, which is dropped if that dependency runs again. */
    public boolean isForDependency() {
        return origin instanceof Origin.Dependency;
    }

    boolean isOwn() {
        return origin instanceof Origin.Self || origin instanceof Origin.Stray || isForDependency()
                || isOfReconciler() || mayBeginDuringChange() || origin instanceof Origin.Resume;
    }
}
