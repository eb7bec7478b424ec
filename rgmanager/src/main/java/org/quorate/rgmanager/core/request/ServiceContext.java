package org.quorate.rgmanager.core.request;

import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.cause.FailedStart;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.ServicePolicy;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.policy.Suitability;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The service that a request is about, and what all requests do with its record. */
record ServiceContext(ServiceName name, ClusterState cluster) {
    ServiceRecord record() {
        return cluster.record(name);
    }

    ServicePolicy policy() {
        return cluster.policy(name);
    }

    int self() {
        return cluster.self();
    }

    RefusalReasons reasons() {
        return new RefusalReasons(name, cluster);
    }

    StartRule rule() {
        return new StartRule(cluster, name);
    }

    /** The best of these members that can take it. */
    Optional<Integer> best(List<Integer> candidates) {
        return cluster.ranking(name, candidates).free().findFirst();
    }

    /** The other members whose managers take part. */
    List<Integer> others() {
        return cluster.online().stream().filter(n -> n != self()).toList();
    }

    static List<Integer> without(List<Integer> nodes, int node) {
        return nodes.stream().filter(n -> n != node).toList();
    }

    /** The earlier reasons against members, followed by the refusal of one more. */
    List<String> refused(List<String> refusals, int node, Answer answer) {
        var more = new ArrayList<>(refusals);
        String name = cluster.nameOf(node);
        String why = answer.why().isEmpty() ? answer.result().text() : answer.why();
        more.add(FailedStart.errorIn(why, name).isPresent() ? why : reasons().ofMember(node, why));
        return more;
    }

    /** The earlier reasons against members, followed by the refusals of a round. */
    List<String> refused(List<String> earlier, List<StartRound.Refusal> refusals) {
        var all = earlier;
        for (var refusal : refusals) {
            all = refused(all, refusal.node(), refusal.answer());
        }
        return all;
    }

    /** All that is said against members: by themselves, and by the rules against those that were not asked. */
    String refusedBy(List<Integer> notAsked, List<String> refusals) {
        var all = new ArrayList<>(refusals);
        notAsked.forEach(n -> all.add(cluster.nameOf(n) + ": " + Suitability.of(name, n, cluster).why()));
        return reasons().nowhere(all);
    }

    /** Why this member is barred for it, whoever else is online. */
    Optional<String> barredHere() {
        return rule().bar(self()).map(obstacle -> reasons().of(obstacle, self()));
    }

    /** Why it cannot run on this machine: a part of it has no agent here. */
    Optional<String> lacking() {
        return cluster.configuration().root(name).flatMap(TreeNode::lacking)
                .map(why -> why + " on " + cluster.nameOf(self()));
    }

    /**
     * The refusal to stop a healthy service that is to start again. Its locks, once released, may stay frozen until
     * all victims are fenced.
     */
    Optional<Answer> againstInterruption() {
        boolean healthy = record().is(ServiceState.STARTED) && record().owner() == self() && !record().frozen();
        return healthy && !cluster.victims().isEmpty()
                ? Optional.of(new Answer(ServiceResult.FENCING, self(), reasons().couldNotRestart()))
                : Optional.empty();
    }

    /** Whether an administrator's request to disable or stop it waits here for the search for a member to end. */
    boolean isCancelled() {
        return cluster.isStopWaiting(name);
    }

    /** The end of a search for a member, which whoever coordinates it passes on as it is. */
    Answer cancelled() {
        return Answer.because(ServiceResult.INVALID, reasons().cancelled());
    }

    /** The service runs here now. */
    Answer runsHere() {
        return new Answer(ServiceResult.SUCCESS, self(), "");
    }

    /** A record in another state, since now. */
    ServiceRecord in(ServiceRecord record, ServiceState state) {
        return record.in(state, cluster.wallSeconds());
    }

    /** Whether a stop of it has begun and nobody has written its end. */
    static boolean isBeingStopped(ServiceRecord record) {
        return record.is(STOPPING, RECOVERABLE, RECOVERING);
    }

    /** Writes that a stop has ended so; of the flags only the frozen one outlives it. */
    RequestStep stopEnded(ServiceState state, Supplier<RequestStep> then) {
        return new RequestStep.Write(r -> isBeingStopped(r)
                ? Optional.of(in(r.released(), state).flagged(r.frozen(), false)) : Optional.empty(),
                true, then, then);
    }

    /** Writes that it is stopped if nobody runs it and it is to recover. What somebody is stopping is left to him. */
    RequestStep giveUpRecovery(Supplier<RequestStep> then) {
        return new RequestStep.Write(r -> r.is(RECOVERING)
                ? Optional.of(in(r.released(), ServiceState.STOPPED).flagged(r.frozen(), false)) : Optional.empty(),
                true, then, then);
    }

    /** Writes that it has failed: nothing but disabling it helps from now on. */
    RequestStep markFailed(Supplier<RequestStep> then) {
        return new RequestStep.Write(r -> mayRunElsewhere(r) ? Optional.empty()
                : Optional.of(in(r.released(), ServiceState.FAILED).restarted(0)), true, then, then);
    }

    /** Also where its manager does not answer, or is not known to be off: whoever comes back there sees to it. */
    private boolean mayRunElsewhere(ServiceRecord record) {
        return record.owner() != 0 && record.owner() != self() && cluster.presence(record.owner()) != Presence.GONE;
    }

    /** Tells the administrator that only he can help. */
    RequestStep reportFailure(Supplier<RequestStep> then) {
        String last = cluster.nameOf(record().lastOwner());
        return new RequestStep.Alert("#2: Service " + name + " returned failure code.  Last Owner: " + last,
                "some of its resources may still run there",
                () -> new RequestStep.Alert("#4: Administrator intervention required.",
                        "disable " + name + " once they are stopped, then enable it", then));
    }
}
