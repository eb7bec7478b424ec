package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.state.CoreContext;

/** Computes the next plan of a service from its records. It changes nothing. */
record Planner(Instances instances, Announced announced, Setbacks starts, Setbacks promotions) {
    /** The plan toward a goal; it has no steps if nothing is to be done now. */
    Plan toward(Goal goal) {
        int primary = instances.primary();
        boolean ends = goal.primary() == Goal.Primary.ENDS;
        var choice = new InstanceChoice(instances, starts);
        var due = instances.nodes(node -> ends ? instances.mayRun(node) && context().isOnline(node)
                : isToStop(node, goal));
        var stop = both(due, choice.surplus(due));
        int holder = ends ? instances.head().holder() : primary;
        boolean demotes = holder != 0 && (goal.primary() != Goal.Primary.STAYS || stop.contains(holder));
        var start = ends ? List.<Integer>of() : choice.among(instances.nodes(node -> isToStart(node, due)
                && !(demotes && new DataNodes(instances).excludes(node))), stop, goal.target());

        boolean inPlace = demotes && goal.primary() == Goal.Primary.RESTARTS
                && (!stop.contains(primary) || start.contains(primary));
        var formerPrimary = some(announced.primary() == primary ? 0 : announced.primary());
        boolean replaces = demotes || !formerPrimary.isEmpty() || !stop.isEmpty();
        int promote = 0;
        if (inPlace) {
            promote = primary;
        } else if (!ends && (primary == 0 || demotes) && (replaces || start.isEmpty() && !isAnyStarting())) {
            // At a cold start all instances come first: any of them may have the newest data.
            promote = best(goal.target(), node -> node != primary && !stop.contains(node));
        }
        if (promote != 0 && !start.contains(promote)) {
            // Clients wait for the promotion, and a start may take long.
            start = List.of();
        }

        var departed = announced.active().stream().filter(node -> !instances.mayRun(node)).toList();
        var arrived = instances.nodes(node -> instances.runs(node) && !announced.active().contains(node)
                && !stop.contains(node));
        int unannounced = primary != announced.primary() && !demotes ? primary : 0;
        return new Plan(instances.service(), both(List.copyOf(announced.active()), instances.nodes(instances::runs)),
                holder == 0 ? formerPrimary : some(holder), both(formerPrimary, some(demotes ? holder : 0)),
                both(departed, stop), both(arrived, start), some(promote == 0 ? unannounced : promote));
    }

    private boolean isToStop(int node, Goal goal) {
        return instances.runs(node) && !instances.recordOn(node).frozen() && (goal.restart().contains(node)
                || instances.unwanted(node).or(() -> instances.fault(node)).isPresent());
    }

    private boolean isToStart(int node, List<Integer> stop) {
        var record = instances.recordOn(node);
        return (record.is(STOPPED, DISABLED) || stop.contains(node)) && context().online().contains(node)
                && !record.frozen() && starts.isDue(node) && instances.unwanted(node).isEmpty()
                && instances.startRule(instances.on(node)).against(node).isEmpty();
    }

    private boolean isAnyStarting() {
        return context().online().stream().anyMatch(node -> instances.recordOn(node).is(STARTING));
    }

    /** The node to promote; 0 if there is none, or the best one has a pause to wait for. */
    int best(int preferred, Predicate<Integer> considered) {
        if (!instances.hasPrimary() || !instances.isWanted() || instances.head().is(FAILED)) {
            return 0;
        }
        var candidates = instances.nodes(node -> considered.test(node) && instances.againstPromotion(node).isEmpty());
        var ranked = MemberChoice.ofAll(context()).ranking(instances.service(), candidates).nodes();
        // A switchover loses no data, so it can afford to pass over a node that is not ready.
        boolean switches = instances.primary() != 0 && instances.primaryFault().isEmpty();
        // The scores say where the newest data is, so here they also come before the wishes of followers.
        return candidates.stream().max(Comparator.<Integer, Boolean>comparing(node -> node == preferred)
                        .thenComparing(node -> -promotions.count(node))
                        .thenComparing(node -> switches && context().lack(instances.service(), node).isEmpty())
                        .thenComparing(node -> instances.promotion().score(node).orElse(0L))
                        .thenComparing(node -> -ranked.indexOf(node)))
                .filter(promotions::isDue).orElse(0);
    }

    /** Why a plan without a goal has its steps. */
    String why(Plan plan) {
        // A record may still say "started" of an instance whose node is gone.
        var stopped = plan.stop().stream().map(node -> context().nameOf(node) + ": "
                + (instances.runs(node) ? instances.unwanted(node).or(() -> instances.fault(node)).orElse(count())
                        : "its instance has ended"));
        var promoted = plan.promote().stream().map(node -> context().nameOf(node) + " is the best candidate"
                + instances.promotion().score(node).map(score -> ", with the score " + score).orElse(""));
        String why = Stream.concat(stopped, promoted).collect(Collectors.joining("; "));
        return !why.isEmpty() ? why : plan.start().isEmpty() ? "the primary has ended" : count();
    }

    private String count() {
        return instances.limit().map(limit -> "it is to have " + limit + (limit == 1 ? " instance" : " instances"))
                .orElse("each node has an instance");
    }

    private CoreContext context() {
        return instances.context();
    }

    private static List<Integer> some(int node) {
        return node == 0 ? List.of() : List.of(node);
    }

    private static List<Integer> both(List<Integer> first, List<Integer> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
