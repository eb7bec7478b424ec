package org.quorate.rgmanager.core.replication;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.placement.Track;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.policy.RecoveryChoice;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/** Decides when one service gets its next plan, and with which goal. It acts only on the coordinating manager. */
final class Coordinator {
    /** The wait after a plan that a node refused for the moment. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final CoreContext context;
    private final PeerCalls peers;
    private final AttributeWrites attributes;
    private final Instances instances;
    private final Announced announced;
    private final Setbacks starts;
    private final Setbacks promotions;
    private final Planner planner;
    private final AdminRequests requests;
    private final RollingRestart roll;
    /** The one plan in progress. */
    private Optional<PlanRun> run = Optional.empty();
    /** No plan without an administrator's request begins before this. */
    private Moment notBefore = Moment.START;
    /** The record version of each failed instance whose failure is counted in {@link #starts}. */
    private final SortedMap<Integer, Long> counted = new TreeMap<>();
    /** The correction of the {@link DataNodes} that was due at the last look, and has been sent. */
    private Optional<NodeAttribute> corrected = Optional.empty();

    Coordinator(Instances instances, PeerCalls peers, AttributeWrites attributes) {
        this.instances = instances;
        this.peers = peers;
        this.attributes = attributes;
        context = instances.context();
        announced = new Announced(instances);
        starts = new Setbacks(context, instances.service());
        promotions = new Setbacks(context, instances.service());
        planner = new Planner(instances, announced, starts, promotions);
        requests = new AdminRequests(planner, peers, attributes, this::begin);
        roll = new RollingRestart(planner);
    }

    Announced announced() {
        return announced;
    }

    AdminRequests requests() {
        return requests;
    }

    /** Something has changed that the service's plans depend on. */
    void look() {
        if (context.members().coordinator() != context.self()) {
            resign("the coordinator of its plans has changed; try again");
            return;
        }
        storeDataNodes();
        run.ifPresent(this::abortIfOvertaken);
        if (run.isEmpty()) {
            requests.next();
        }
        if (run.isEmpty() && !requests.isBusy() && mayPlan()) {
            roll.noteVersion();
            countFailures();
            pursue(goal());
            if (run.isEmpty()) {
                roll.next().ifPresent(goal -> begin(goal, RequestPurpose.PLAIN, failure -> roll.ended(goal, failure)));
            }
        }
        requests.answerWaiting(run.isPresent());
    }

    private void storeDataNodes() {
        var due = new DataNodes(instances).correction().filter(_ -> context.attributes().isComplete());
        if (!due.equals(corrected)) {
            corrected = due;
            due.ifPresent(write -> attributes.write(write, _ -> { }));
        }
    }

    /** What the plans are doing, or will do without further cause. */
    Optional<String> underWay() {
        if (run.isPresent() || requests.isBusy() || context.now().isBefore(notBefore)) {
            return Optional.of("the end of a plan");
        }
        if (!mayPlan()) {
            return Optional.empty();
        }
        var rule = instances.startRule(instances.service());
        var wanted = context.online().stream().filter(node -> instances.unwanted(node).isEmpty()).toList();
        boolean elects = instances.hasPrimary() && instances.head().is(ServiceState.STOPPED)
                && rule.dependencyMet()
                && wanted.stream().anyMatch(node -> instances.runs(node) && rule.bar(node).isEmpty());
        return elects ? Optional.of("a promotion: " + instances.whyNoCandidate()) : wanted.stream()
                .filter(node -> instances.lacksInstance(node) && !starts.isDue(node)).findFirst()
                .map(node -> "the next attempt to start its instance on " + context.nameOf(node))
                .or(() -> Optional.of("the end of its rolling restart").filter(_ -> roll.isUnderWay()));
    }

    void forgetFailures() {
        starts.clear();
        promotions.clear();
    }

    /** This manager runs no plans for the service any more. */
    void resign(String why) {
        run.ifPresent(running -> running.abort(ServiceResult.TRY_AGAIN, why));
        requests.refuseAll(why);
    }

    private void abortIfOvertaken(PlanRun running) {
        if (!context.victims().isEmpty() && !running.disables()) {
            running.abort(ServiceResult.FENCING, context.nameOf(context.victims().getFirst()) + " has failed");
        } else if (running.isStarting() && running.plan().promote().isEmpty() && (requests.isAnotherWaiting()
                || announced.primary() != instances.primary() || instances.primaryFault().isPresent()
                || instances.primary() != 0 && instances.unwanted(instances.primary()).isPresent())) {
            running.abort(ServiceResult.TRY_AGAIN, "something more urgent has come up; the start goes on");
        }
    }

    /** Until a victim is fenced it may still be sending data, and its locks are frozen. */
    private boolean mayPlan() {
        return !context.locked() && !instances.head().frozen() && !context.reconfiguring(instances.service())
                && context.victims().isEmpty() && !instances.isPrimaryUnsettled()
                && !context.now().isBefore(notBefore);
    }

    /** An instance that keeps crashing is restarted at once the first time, and after a pause from then on. */
    private void countFailures() {
        for (int node : instances.nodes(node -> instances.runs(node) && instances.fault(node).isPresent())) {
            Long version = context.records().version(instances.on(node));
            if (!version.equals(counted.put(node, version))) {
                starts.add(node, 1);
            }
        }
    }

    private Goal goal() {
        int primary = instances.primary();
        if (primary == 0) {
            return Goal.of(Goal.Primary.STAYS, requests.preferred(), "");
        }
        return instances.primaryFault().map(this::recovery).or(() -> instances.promotion().ruledOut(primary)
                        .map(why -> Goal.of(Goal.Primary.MOVES, 0, context.nameOf(primary) + ": " + why)))
                .orElseGet(() -> instances.unwanted(primary).isPresent() ? Goal.NONE : placement());
    }

    /** The goal for a working primary whose instance stays. */
    private Goal placement() {
        return switch (context.targets().ofPrimary(instances.service())) {
            case Target.Move(int node, _, var why) when planner.best(node, one -> one == node) != 0 -> {
                track().switchOver(node);
                yield Goal.of(Goal.Primary.MOVES, node, why);
            }
            case Target.Stop(var cause, var why) when cause == Target.Stop.Cause.NO_NODE ->
                Goal.of(Goal.Primary.MOVES, 0, why);
            case Target _ -> Goal.NONE;
        };
    }

    /** A primary that its agents' scores have chosen may strand a follower, and nobody has accepted that. */
    private void pursue(Goal goal) {
        int before = instances.primary();
        begin(goal, RequestPurpose.PLAIN, _ -> {
            if (instances.primary() != before && instances.primary() != goal.target()) {
                track().doubt(instances.primary());
            }
        });
    }

    private Track track() {
        return context.targets().tracks().of(instances.service());
    }

    private Goal recovery(String fault) {
        var choice = RecoveryChoice.after(context.policy(instances.service()), context.restarts(instances.service()),
                context.now());
        if (choice.action() == RecoveryChoice.Action.RESTART && isOutscored()) {
            return Goal.of(Goal.Primary.MOVES, 0, choice.rule() + ", but its agent prefers another node now; " + fault);
        }
        return Goal.of(switch (choice.action()) {
            case RESTART -> Goal.Primary.RESTARTS;
            case RELOCATE -> Goal.Primary.MOVES;
            case DISABLE -> Goal.Primary.ENDS;
        }, 0, choice.rule() + "; " + fault);
    }

    /** Whether the failed instance of the primary has a lower score than a replica, as before a long recovery. */
    private boolean isOutscored() {
        int primary = instances.primary();
        int other = planner.best(0, node -> node != primary);
        var scores = instances.promotion();
        return other != 0 && instances.fault(primary).isPresent()
                && !context.policy(instances.service()).recovery().equalsIgnoreCase("restart-disable")
                && scores.score(primary).filter(own -> own < scores.score(other).orElse(own)).isPresent();
    }

    private void begin(Goal goal, RequestPurpose purpose, Consumer<Optional<Answer>> then) {
        var plan = planner.toward(goal);
        if (plan.steps().isEmpty()) {
            then.accept(Optional.empty());
            return;
        }
        String why = goal.why().isEmpty() ? planner.why(plan) : goal.why();
        new Decisions(context).tell(instances.service(), kindOf(goal), plan.words(context::nameOf), why);
        var order = new PlanRun.Order(goal.primary() == Goal.Primary.ENDS, purpose, why);
        run = Optional.of(new PlanRun(instances, peers, plan, order, new PlanRun.Listener() {
            @Override
            public void stepEnded(Plan ended, Plan.Step step) {
                announced.ended(ended, step);
            }

            @Override
            public void stepFailed(Plan.Step step, int node, Answer answer) {
                failed(step, node, answer);
            }

            @Override
            public void ended(Optional<Answer> failure) {
                run = Optional.empty();
                if (failure.isEmpty() && !plan.promote().isEmpty()) {
                    promotions.clear();
                }
                context.changes().touch(instances.service());
                then.accept(failure);
            }
        }));
        run.get().next();
    }

    /** A service ends by an administrator's request, or else by its recovery policy. */
    private DecisionKind kindOf(Goal goal) {
        if (goal.primary() != Goal.Primary.ENDS) {
            return DecisionKind.OTHER;
        }
        return requests.isBusy() ? DecisionKind.DISABLE : DecisionKind.GIVE_UP;
    }

    private void failed(Plan.Step step, int node, Answer answer) {
        boolean tried = answer.result() == ServiceResult.FAILURE || answer.result() == ServiceResult.ABORTED;
        if (tried && step == Plan.Step.START) {
            starts.add(node, 0);
        } else if (tried && step == Plan.Step.PROMOTE) {
            // Some agents elect by failing a promotion, so the first failure on each node is free.
            promotions.add(node, 1);
        } else if (answer.result() != ServiceResult.NO_NODE) {
            notBefore = context.now().plus(PAUSE);
            context.wake(PAUSE, new ServicesEvent.PlanDue(instances.service()));
        }
        new Decisions(context).tellOnce(instances.service(), step.word() + " failed on " + context.nameOf(node),
                answer.why().isEmpty() ? answer.result().text() : answer.why());
    }
}
