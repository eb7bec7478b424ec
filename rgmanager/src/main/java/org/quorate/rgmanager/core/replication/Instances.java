package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.Promotion;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.wording.Phrase;

/** The primary and the instances of one service, as the records and attributes show them now. */
record Instances(CoreContext context, ServiceName service) {
    ServiceRecord head() {
        return context.record(service);
    }

    ServiceName on(int node) {
        return ReplicatedServices.instance(service, node);
    }

    ServiceRecord recordOn(int node) {
        return context.record(on(node));
    }

    Promotion promotion() {
        return new Promotion(context, service);
    }

    /** The start rule of the primary, or of an instance. */
    StartRule startRule(ServiceName unit) {
        return MemberChoice.ofAll(context).startRule(unit);
    }

    boolean hasPrimary() {
        return context.configuration().replicated().hasPrimary(service);
    }

    /** How many instances it is to have; empty for one on every node. */
    Optional<Integer> limit() {
        return context.configuration().replicated().limit(service);
    }

    /** Whether a node has no instance, and the others have all that there are to be. */
    boolean isSpare(int node) {
        return !mayRun(node) && limit().filter(limit -> nodes(this::mayRun).size() >= limit).isPresent();
    }

    /** The ids of the nodes that meet a condition, ascending. */
    List<Integer> nodes(Predicate<Integer> condition) {
        return context.configuration().nodes().keySet().stream().filter(condition).toList();
    }

    /** Whether the service is to run at all. */
    boolean isWanted() {
        return !head().is(DISABLED) && (head().transition() != 0 || context.policy(service).autostart());
    }

    /** The node on which the primary is started and looked after; 0 for none. */
    int primary() {
        return isAtRest(head()) ? head().owner() : 0;
    }

    /** Whether a node is starting or stopping the primary, or has it and cannot be asked. */
    boolean isPrimaryUnsettled() {
        return head().owner() != 0 && primary() == 0;
    }

    /** Whether a node's instance is started and looked after. */
    boolean runs(int node) {
        return isAtRest(recordOn(node));
    }

    private boolean isAtRest(ServiceRecord record) {
        return record.is(STARTED) && context.online().contains(record.owner());
    }

    /** Whether anything of a node's instance may be running. */
    boolean mayRun(int node) {
        return recordOn(node).holder() != 0 && context.presence(node) != Presence.GONE;
    }

    /** Why a node is to have no instance. */
    Optional<String> unwanted(int node) {
        if (!isWanted()) {
            return Optional.of("the service is " + Phrase.DISABLED.mark());
        }
        var rule = startRule(on(node));
        var obstacle = rule.againstNode(node);
        if (obstacle.isPresent()) {
            return obstacle.map(StartRule.Obstacle::why);
        }
        if (context.attribute(node, AttributeNames.ban(service)).isPresent()) {
            return Optional.of("its agent has banned it; " + Phrase.REPAIR_INSTANCE.mark(service, context.nameOf(node))
                    + " lifts that");
        }
        if (isRivalOfPrimary(node)) {
            return promotion().rivalry();
        }
        if (primary() == 0 && new DataNodes(this).excludes(node) && !context.attributes().rivals().exist()) {
            return Optional.of(new DataNodes(this).whyExcluded(node));
        }
        return rule.dependency().filter(_ -> !(context.policy(service).dependsSoftly() && mayRun(node)))
                .map(StartRule.Obstacle::why);
    }

    /** Whether the primary would overwrite data that a node has taken separately, if it had an instance. */
    boolean isRivalOfPrimary(int node) {
        return head().holder() != 0 && context.attributes().rivals().isApart(node, head().holder())
                && promotion().rivalry().isPresent();
    }

    /** What a rolling restart has yet to see of a node's instance; empty if nothing, or if nobody looks after it. */
    Optional<RollStage> stage(int node) {
        return context.attribute(node, AttributeNames.rollStage(service)).filter(_ -> context.isOnline(node))
                .flatMap(RollStage::of);
    }

    boolean isOutdated(int node) {
        return stage(node).equals(Optional.of(RollStage.OUTDATED)) && runs(node);
    }

    /** Whether a node is to have an instance, and it is not running. */
    boolean lacksInstance(int node) {
        return context.online().contains(node) && !runs(node) && unwanted(node).isEmpty() && !isSpare(node);
    }

    /** Why a node's instance has failed, if it has. */
    Optional<String> fault(int node) {
        return promotion().fault(on(node), node);
    }

    /** Why the primary has failed, by its instance or by its content. */
    Optional<String> primaryFault() {
        return primary() == 0 ? Optional.empty() : fault(primary()).or(() -> promotion().fault(service, primary()));
    }

    /** Why a node that is not the primary cannot become it now; to be read behind its name. */
    Optional<String> againstPromotion(int node) {
        if (!context.online().contains(node)) {
            return Optional.of(context.isOnline(node) ? "its rgmanager is shutting down" : "it is not online");
        }
        return startRule(service).against(node).map(StartRule.Obstacle::why).or(() -> unwanted(node))
                .or(() -> runs(node) ? Optional.empty() : Optional.of("its instance is not running"));
    }

    /** What is against each node, for an answer to an administrator. */
    String whyNoCandidate() {
        return promotion().againstAll().orElseGet(() -> nodes(node -> node != primary()).stream()
                .flatMap(node -> againstPromotion(node).map(why -> context.nameOf(node) + ": " + why).stream())
                .collect(Collectors.joining("; ")));
    }

    /** Whether all agents of an instance let a promotion follow a demotion at once. */
    boolean demoteQuietly() {
        return context.configuration().root(on(context.self())).filter(root -> root.subtree()
                .filter(use -> use.role() == Role.REPLICA || RunAgent.of(use, "notify", 0).isPresent())
                .allMatch(use -> use.resource().rule().quietDemotion())).isPresent();
    }
}
