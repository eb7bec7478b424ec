package org.quorate.rgmanager.core.request;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.cause.FailedStart;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.policy.Suitability;
import org.quorate.wording.Phrase;

/**
 * Why something is refused for a service, in one line each: what is in the way, where, and what to do.
 *
 * @param service which
 * @param cluster  what is looked at
 */
public record RefusalReasons(ServiceName service, ClusterState cluster) {
    String frozen() {
        return handsOff().orElse(service + " is " + Phrase.FROZEN.mark() + "; " + Phrase.RESUME.mark(service) + " "
                + Phrase.TO_RESUME.mark() + "s it");
    }

    /** Why a service is frozen for the sake of its node, if it is. */
    public Optional<String> handsOff() {
        return cluster.handsOffFor(service).map(node -> service + " is " + Phrase.FROZEN.mark() + ", since "
                + cluster.nameOf(node)
                + (cluster.isHandsOff(node) ? " is " + Phrase.HANDS_OFF.mark() + "; "
                        + Phrase.RESUME_NODE.mark(cluster.nameOf(node)) + " ends that"
                        : " was " + Phrase.HANDS_OFF.mark() + " and has not taken it back; start the cluster there, or"
                        + " make sure that it is off and run quorate resume " + cluster.nameOf(node) + " --off"));
    }

    String failed(ServiceRecord record) {
        return service + " is failed: it could not be stopped"
                + (record.lastOwner() == 0 ? "" : " on " + cluster.nameOf(record.lastOwner()))
                + "; stop its resources there, then run " + Phrase.STOP.mark(service);
    }

    String disabled() {
        return service + " is " + Phrase.DISABLED.mark() + "; " + Phrase.START.mark(service) + " "
                + Phrase.ENABLES.mark() + " it";
    }

    /** What is being done with it, and where. */
    public String isSo(ServiceRecord record) {
        return service + " is " + ServicePhrases.state(record.state())
                + (record.owner() == 0 ? "" : " on " + cluster.nameOf(record.owner()));
    }

    String underWay(ServiceRecord record) {
        return isSo(record) + "; try again when that is over";
    }

    /** A start has met another request or a recovery, which goes on. */
    public String inAnotherAttempt() {
        return isSo(cluster.record(service)) + ": another attempt is still under way; see " + Phrase.WHY.mark(service);
    }

    /** A start has met another request or a recovery, which has ended without the service running. */
    public String afterAnotherAttempt() {
        return isSo(cluster.record(service)) + " after another request or a recovery that was under way; see "
                + Phrase.WHY.mark(service);
    }

    String unattended(int owner) {
        return service + " may run on " + cluster.nameOf(owner) + ", a member whose rgmanager has not joined; start"
                + " rgmanager there";
    }

    public String locked() {
        return cluster.ending() ? "rgmanager on " + cluster.nameOf(cluster.self()) + " is shutting down"
                : "starts are locked on all members; " + Phrase.UNLOCK.mark() + " unlocks them";
    }

    public String notFenced(int owner) {
        return cluster.nameOf(owner) + ", where " + service + " ran, failed and is not fenced yet; "
                + fencingAdvice(List.of(owner));
    }

    /**
     * What to do about these victims. A confirmation is advised only for one that nothing can fence: rgmanager does not
     * hear of a fencing that fails, and a confirmation that overtakes a fencing lets a service run twice.
     */
    public String fencingAdvice(List<Integer> victims) {
        return victims.stream().filter(node -> !cluster.configuration().canBeFenced(node)).findFirst()
                .map(node -> (victims.size() == 1 ? "it" : cluster.nameOf(node)) + " has no fence device, so make sure"
                        + " that it is off and run " + Phrase.CONFIRM_OFF.mark(cluster.nameOf(node)))
                .orElse("see " + Phrase.SHOW_VICTIMS.mark());
    }

    /** A member's refusal behind its name, unless it begins with that name. */
    public String ofMember(int node, String why) {
        String name = cluster.nameOf(node);
        return why.startsWith(name + " ") || why.startsWith(name + ", ") ? why : name + ": " + why;
    }

    /** Why a service that runs is not stopped for a move while there are victims. */
    public String couldNotRestart() {
        return service + " keeps running where it is: it might not start again before "
                + cluster.victims().stream().map(cluster::nameOf).collect(Collectors.joining(" and "))
                + " is fenced; see " + Phrase.SHOW_VICTIMS.mark();
    }

    String cancelled() {
        return service + " is being " + Phrase.DISABLED_OR_STOPPED.mark() + ", so no other member is tried";
    }

    /** The agent here answered, but not whether it runs. */
    public String cannotTell(String answer) {
        return "the agent on " + cluster.nameOf(cluster.self()) + " cannot tell whether " + service + " runs there: "
                + answer;
    }

    /** A VM that nobody who is there was sent may be where nobody can be asked. */
    public String mayHaveBeenSent() {
        String silent = cluster.silent().stream().map(cluster::nameOf).collect(Collectors.joining(" or "));
        return silent.isEmpty() ? service + " may have migrated to another member, which cannot tell yet whether it"
                + " runs there; see that member's log"
                : service + " may have migrated to " + silent + ", where rgmanager has not joined; start it there";
    }

    /** How all nodes suit it now, and what is in the way where. */
    public String scores() {
        return Suitability.words(
                Suitability.ofAll(service, List.copyOf(cluster.configuration().nodes().keySet()), cluster));
    }

    /** Why a request that was decided about elsewhere came out so, as far as it can still be seen; else empty. */
    public String of(ServiceResult result) {
        if (result == ServiceResult.TRY_AGAIN && cluster.locked()) {
            return locked();
        }
        var record = cluster.record(service);
        return switch (result) {
            case DOMAIN, EXCLUSIVE -> "no member can take " + service + " now: " + scores();
            case DEPENDENCY -> cluster.policy(service).depend().isEmpty() ? "" : dependency();
            case FENCING -> cluster.isOnline(record.owner()) && !cluster.victims().isEmpty() ? couldNotRestart()
                    : notFenced(record.owner());
            case FROZEN -> frozen();
            case INVALID -> record.is(ServiceState.DISABLED) ? disabled() : isSo(record);
            default -> record.is(ServiceState.FAILED) ? failed(record) : "";
        };
    }

    /** Why nothing is started on a node that somebody chose. */
    public String maintained(int node) {
        return cluster.nameOf(node) + " is " + Phrase.DRAINED.mark() + " and gets no services; "
                + Phrase.END_DRAIN.mark(cluster.nameOf(node)) + " ends that";
    }

    String notReady(int target, RequestStep.Answer ready) {
        return cluster.nameOf(target) + " is not ready for it"
                + because(ready.why().isEmpty() ? ready.result().text() : ready.why());
    }

    String mayNotRun(int node, String why) {
        return cluster.nameOf(node) + " may not run " + service + ": " + why;
    }

    /** An obstacle to the start on a node, as a sentence of its own. */
    String of(StartRule.Obstacle obstacle, int node) {
        return switch (obstacle.kind()) {
            case DEPENDENCY -> dependency();
            case NODE, RULE -> mayNotRun(node, obstacle.why());
            case ROOM -> obstacle.why();
        };
    }

    public String dependency() {
        var rule = new StartRule(cluster, service);
        var other = rule.decisiveDependency().orElseThrow();
        if (!rule.dependencyMet() && cluster.record(other).is(ServiceState.STARTED)) {
            return service + " depends on " + other + ", whose node has failed";
        }
        return service + " depends on " + other + ", which is " + ServicePhrases.state(cluster.record(other).state())
                + "; " + Phrase.START.mark(other) + " first";
    }

    /** Why a node cannot be reached as a member that runs services. */
    public String away(int node) {
        return switch (cluster.presence(node)) {
            case ONLINE -> cluster.nameOf(node) + " is online";
            case SILENT -> "rgmanager has not joined on " + cluster.nameOf(node) + "; start it there";
            case VICTIM -> cluster.nameOf(node) + " failed and is not fenced yet";
            case GONE -> cluster.nameOf(node) + " is not a member of the cluster";
        };
    }

    String didNotStart(String why) {
        return FailedStart.reason(cluster.nameOf(cluster.self()), why);
    }

    String didNotStop(String why) {
        return service + " could not be stopped on " + cluster.nameOf(cluster.self()) + because(why)
                + (cluster.configuration().fencesAfterFailedStop(service)
                        ? "; unless that node is fenced now (see " + Phrase.WHY_ANY.mark() + ")," : ";")
                + " stop its resources there, then run " + Phrase.STOP.mark(service);
    }

    /** Nobody else may start it before somebody has looked. */
    String staysFailed(String why) {
        String here = cluster.nameOf(cluster.self());
        return service + " stays failed: it could not be stopped on " + here + because(why)
                + "; make sure that its resources are stopped there, then run " + Phrase.CONFIRM_STOPPED.mark(service);
    }

    String vouchedFor(String why) {
        return service + " is " + Phrase.DISABLED.mark() + " on your word; its stop on "
                + cluster.nameOf(cluster.self()) + " has failed again" + because(why);
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : " (" + why + ")";
    }

    /** What is disabled could not be started here, and nobody else is asked. */
    String notPutElsewhere(List<String> refusals) {
        return refusals.contains(disabled()) ? disabled() : nowhere(refusals) + "; a " + Phrase.DISABLED.mark()
                + " service is not moved automatically, so choose a member " + Phrase.NODE_OPTION.mark();
    }

    /** Two things that went wrong one after the other. */
    static String then(String first, String second) {
        return first.equals(second) ? first : first + "; " + second;
    }

    /** Why no member takes the service. Members that refuse for the same reason are named together. */
    String nowhere(List<String> refusals) {
        var names = cluster.configuration().nodes().keySet().stream().map(cluster::nameOf).toList();
        var nodesByReason = new LinkedHashMap<String, List<String>>();
        for (String refusal : refusals) {
            var node = names.stream().filter(name -> refusal.startsWith(name + ": ")).findFirst();
            String reason = refusal.substring(node.map(name -> name.length() + 2).orElse(0));
            nodesByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).addAll(node.stream().toList());
        }
        return refusals.isEmpty() ? "no other member's rgmanager has joined" : nodesByReason.entrySet().stream()
                .map(one -> (one.getValue().isEmpty() ? "" : String.join(", ", one.getValue()) + ": ") + one.getKey())
                .collect(Collectors.joining("; "));
    }

    /** It is an instance, which has no commands of its own. */
    public String isInstance() {
        return service + " is an instance; name " + cluster.configuration().replicated().serviceOf(service)
                + ", and the node " + Phrase.NODE_OPTION.mark();
    }
}
