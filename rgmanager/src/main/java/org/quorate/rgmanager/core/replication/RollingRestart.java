package org.quorate.rgmanager.core.replication;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.wording.Phrase;

/**
 * Chooses the next step in the restart of a service's outdated instances: one replica, or at last a switchover, which
 * makes the primary one. Each step waits until all other instances work, so a bad definition takes down only one.
 */
final class RollingRestart {
    private static final String WHY = "its instance runs by an older definition";

    private final Instances instances;
    private final CoreContext context;
    private final Planner planner;
    /** The newest version of cluster.conf that all managers were seen to have applied; 0 for none. */
    private int version;
    /** Whether a switchover was tried for {@link #version}. Each is an outage, so a failed one is not repeated. */
    private boolean switched;

    RollingRestart(Planner planner) {
        this.planner = planner;
        instances = planner.instances();
        context = instances.context();
    }

    /** A new version may be the correction of a failed start, which is then tried again at once. */
    void noteVersion() {
        if (version != context.configuration().version() && isAppliedByAll()) {
            version = context.configuration().version();
            switched = false;
            planner.starts().clear();
        }
    }

    /** A manager that has published no version is not waited for. */
    private boolean isAppliedByAll() {
        String own = Integer.toString(context.configuration().version());
        return context.online().stream()
                .allMatch(node -> context.attribute(node, AttributeNames.version()).orElse(own).equals(own));
    }

    /** The first node to apply a new version publishes its stage while all versions are still the old one. */
    private boolean isOutdatedByThisVersion(int node) {
        return context.attribute(node, AttributeNames.rollStage(instances.service()))
                .equals(Optional.of(RollStage.OUTDATED.against(context.configuration().version())));
    }

    /** The goal of the next plan, which the caller must begin; empty if there is nothing to do, or not yet. */
    Optional<Goal> next() {
        var outdated = instances.nodes(instances::isOutdated);
        if (outdated.isEmpty() || !isAppliedByAll() || !outdated.stream().allMatch(this::isOutdatedByThisVersion)) {
            return Optional.empty();
        }
        var failed = instances.nodes(instances::lacksInstance).stream()
                .flatMap(node -> instances.fault(node).map(why -> context.nameOf(node) + ": " + why).stream()).toList();
        if (!failed.isEmpty()) {
            return stop(String.join("; ", failed), outdated);
        }
        if (!isSteady() || switched && instances.primary() == 0) {
            return Optional.empty();
        }
        // The best candidate stays available longest.
        return outdated.stream().filter(node -> node != instances.primary())
                .min(Comparator.<Integer, Long>comparing(node -> instances.promotion().score(node).orElse(-1L))
                        .thenComparing(context::writtenLoad))
                .map(node -> new Goal(Goal.Primary.STAYS, List.of(node), 0, context.nameOf(node) + ": " + WHY))
                .or(this::forPrimary);
    }

    /** Whether more steps are to come. After a failed switchover, the primary stays as it is. */
    boolean isUnderWay() {
        return !instances.nodes(node -> instances.stage(node).isPresent()
                && !(switched && node == instances.primary() && instances.isOutdated(node))).isEmpty();
    }

    /** An instance stops with the one that it depends on, so two rolls at once could stop two. */
    private boolean isSteady() {
        var replicated = context.configuration().replicated();
        var leaders = context.policy(instances.on(context.self())).depend().stream().filter(replicated::isInstance)
                .map(other -> new Instances(context, replicated.serviceOf(other))).toList();
        return instances.nodes(node -> instances.lacksInstance(node)
                || instances.stage(node).equals(Optional.of(RollStage.UNCHECKED))
                || leaders.stream().anyMatch(leader -> leader.stage(node).isPresent())).isEmpty();
    }

    private Optional<Goal> forPrimary() {
        int primary = instances.primary();
        String name = context.nameOf(primary);
        if (instances.nodes(node -> node != primary && instances.runs(node)
                && instances.startRule(instances.service()).bar(node).isEmpty()).isEmpty()) {
            return Optional.of(new Goal(Goal.Primary.RESTARTS, List.of(primary), 0, name + ": " + WHY));
        }
        String remedy = "; " + Phrase.RESTART_INSTANCE.mark(instances.service(), name)
                + " restarts the primary where it is";
        if (switched) {
            return stop("the switchover has failed" + remedy, List.of(primary));
        }
        if (planner.best(0, node -> node != primary) == 0) {
            new Decisions(context).tellOnce(instances.service(), "postpone the switchover of the rolling restart",
                    "no other instance can be promoted yet" + remedy);
            return Optional.empty();
        }
        switched = true;
        return Optional.of(Goal.of(Goal.Primary.MOVES, 0, name + ": " + WHY));
    }

    /** The plan for the last goal is over. A switchover that was refused for the moment has not been tried. */
    void ended(Goal goal, Optional<Answer> failure) {
        switched &= goal.primary() != Goal.Primary.MOVES || failure.map(Answer::result).filter(List.of(
                ServiceResult.TRY_AGAIN, ServiceResult.FENCING, ServiceResult.NO_SERVICE)::contains).isEmpty();
    }

    private Optional<Goal> stop(String why, List<Integer> outdated) {
        new Decisions(context).tellOnce(instances.service(), "stop the rolling restart", why
                + "; the old definition stays in use on "
                + outdated.stream().map(context::nameOf).collect(Collectors.joining(" and ")));
        return Optional.empty();
    }
}
