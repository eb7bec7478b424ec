package org.quorate.rgmanager.core.worker;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.request.RequestStep.Outcome;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.AgentPriority;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalResult;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.traversal.TraversalStep.Announce;
import org.quorate.rgmanager.core.traversal.TraversalStep.Complain;
import org.quorate.rgmanager.core.traversal.TraversalStep.Finished;
import org.quorate.rgmanager.core.traversal.TraversalStep.OperationEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.traversal.TraversalStep.Wait;
import org.quorate.rgmanager.core.traversal.TreeTraversal;
import org.quorate.rgmanager.core.tree.TreeNode;

/** One traversal over a service's tree: its agents become effects, and what it says becomes log lines. */
final class TreeRun {
    private final ServiceName service;
    private final CoreContext context;
    private final Operation operation;
    private final ServiceConfiguration configuration;
    private final TreeTraversal traversal;
    private final long ticket;
    private final Optional<UnitCalls> unit;
    private final TraversalFailures failures;
    private final HealthWaits healthWaits;
    /** Whether an administrator's move or restart waits for it; set before it begins. */
    private BooleanSupplier isMoveWaiting = () -> false;
    /** Whether the traversal has taken its first step; never reset. */
    private boolean begun;
    /** The place of its calls in the queue; an emergency raises it. */
    private AgentPriority priority;
    /** Whether it stops a service of which this node has no lock; set before it begins. */
    private boolean precaution;
    /** Whether it stops the service in an emergency; never reset. */
    private boolean inEmergency;
    /** The agent call issued last; it stays after that has ended. */
    private Optional<RunAgent> running = Optional.empty();
    /** Whether the traversal waits for a resource that another traversal holds; it runs no agent meanwhile. */
    private boolean heldUp;
    /** The start that waits for the running call to tell whether its resource is still active. */
    private Optional<RunAgent> adopting = Optional.empty();
    /** The start that waits for the running call to tell the identity of its disk. */
    private Optional<RunAgent> identifying = Optional.empty();
    /** The disk that an OCF agent has just stopped, while the running call looks for a further use of it. */
    private Optional<DiskCalls> leaving = Optional.empty();
    /** The wait for the health check of the resource that is being started, from the call of its start on. */
    private Optional<HealthWait> healthWait = Optional.empty();

    private TreeRun(ServiceName service, CoreContext context, Operation operation, ServiceConfiguration configuration) {
        this.service = service;
        this.operation = operation;
        this.context = context;
        this.configuration = configuration;
        ticket = context.calls().ticket();
        unit = UnitCalls.of(service, configuration, context);
        failures = new TraversalFailures(service, context, configuration);
        healthWaits = new HealthWaits(configuration.healthChecked(service), configuration.root(service));
        priority = switch (operation) {
            case STOP, CONDITIONAL_STOP -> AgentPriority.AT_ONCE;
            case START -> context.record(service).lastOwner() == 0 ? AgentPriority.START : AgentPriority.RECOVERY;
            case CONDITIONAL_START, CONVALESCE, INQUIRY -> AgentPriority.RECOVERY;
            case STATUS -> configuration.root(service).orElseThrow().subtree()
                    .anyMatch(node -> node.checks().hasUncheckedExit()) ? AgentPriority.RECOVERY : AgentPriority.CHECK;
        };
        traversal = TreeTraversal.of(configuration.resources().tree(), operation,
                configuration.root(service).orElseThrow().resource(), configuration.slots());
    }

    /** A traversal over the tree that a configuration gives the service. */
    static TreeRun of(ServiceName service, Operation operation, ServiceConfiguration configuration,
            CoreContext context) {
        return new TreeRun(service, context, operation, configuration);
    }

    /** It waits for no health check while this is true; before it begins. */
    void makeWayWhile(BooleanSupplier moveWaits) {
        long orders = context.health().orders(service);
        isMoveWaiting = () -> moveWaits.getAsBoolean() || context.health().orders(service) > orders;
    }

    /** Makes it a precaution, which may wait; before it begins. */
    void asCleanup() {
        priority = AgentPriority.CLEANUP;
        precaution = true;
    }

    /** Makes it the stop in an emergency: no call waits for its turn, and a failure reboots the node. */
    void asEmergency() {
        inEmergency = true;
        priority = AgentPriority.AT_ONCE;
        context.calls().hurry(service);
    }

    /** Begins, or goes on after it was held up; the result if that was all. */
    Optional<Outcome> goOn() {
        if (unit.filter(UnitCalls::isForeign).isPresent()) {
            return Optional.of(Outcome.NOTHING);
        }
        if (!begun && isStop() && unit.filter(UnitCalls::waitsForPrimary).isPresent()) {
            heldUp = true;
            context.calls().holdUp(service);
            return Optional.empty();
        }
        if (!begun) {
            prepareHealth();
        }
        begun = true;
        return advance(traversal.next(context.now()));
    }

    /** A round of checks takes the failed health checks as its own. All else that operates a service pauses them. */
    private void prepareHealth() {
        if (!isCheck()) {
            context.health().follow(service, List.of());
            return;
        }
        for (var use : configuration.healthChecked(service)) {
            var failure = context.health().failure(service, use.path());
            use.checks().unhealthy(failure.isPresent() && !context.isUnmanaged(use.path()));
            failure.filter(_ -> use.checks().isUnhealthy()).ifPresent(one -> {
                failures.add(RunAgent.health(use, use.health().orElseThrow()), one.line());
                context.steps().checkTimedOut(service, one.failingFor());
            });
        }
    }

    /** Goes on after an agent; the result if that was all. */
    Optional<Outcome> agentEnded(AgentEnded told) {
        if (adopting.isPresent()) {
            return adoptOrStart(adopting.get(), told);
        }
        if (identifying.isPresent()) {
            return startIdentified(identifying.get(), told);
        }
        if (leaving.isPresent()) {
            return left(leaving.get(), told);
        }
        if (isAwaitingHealth()) {
            return goOnWaiting(healthWait.orElseThrow().after(running.orElseThrow(), told), told);
        }
        var ended = unit.flatMap(calls -> running.map(agent -> calls.judged(agent, told))).orElse(told);
        if (ended.cause() == AgentEnded.Cause.CANCELLED) {
            // It says nothing about the resource, which is checked again if it stays.
            traversal.dropCheck();
            return Optional.of(Outcome.NOTHING);
        }
        if (isUnmanagedCheck(ended.node())) {
            // The order came while the agent ran.
            return advance(traversal.on(new OperationEnded(ended.node(), 0), context.now()));
        }
        if (isCheck() && ended.cause() == AgentEnded.Cause.TIMED_OUT) {
            running.filter(agent -> ActionRule.hasDepths(agent.operation()))
                    .ifPresent(agent -> context.steps().checkTimedOut(service, agent.timeout()));
        }
        if (ended.exitCode() != 0) {
            running.ifPresent(agent -> failures.add(agent, ended));
            running.flatMap(agent -> SelfFence.after(agent, ended, configuration.root(service).orElseThrow()))
                    .ifPresent(context::put);
        } else if (searchAfterStop()) {
            return Optional.empty();
        } else if (healthWait.isPresent()) {
            return goOnWaiting(healthWait.get().begin(), ended);
        }
        return advance(traversal.on(new OperationEnded(ended.node(), ended.exitCode()), context.now()));
    }

    /** Whether the running call belongs to the wait for a health check. */
    boolean isAwaitingHealth() {
        return healthWait.isPresent() && running.filter(call -> !call.operation().equals("start")).isPresent();
    }

    private Optional<Outcome> goOnWaiting(HealthWait.Next next, AgentEnded ended) {
        var call = running.orElseThrow();
        switch (next) {
            case HealthWait.Call(var again) -> {
                running = Optional.of(again);
                context.calls().begin(service, again, AgentPriority.AT_ONCE, ticket);
                return Optional.empty();
            }
            case HealthWait.Started(var remark) -> remark.ifPresent(failures::reportAlarm);
            case HealthWait.Failed(var why) -> failures.add(call, why);
            case HealthWait.Died() -> failures.add(call, ended);
        }
        return advance(traversal.on(new OperationEnded(healthWait.orElseThrow().start(),
                next instanceof HealthWait.Started ? 0 : 1), context.now()));
    }

    /** Begins the search for a use that the stop of an OCF agent has ignored, and returns whether it has. */
    private boolean searchAfterStop() {
        leaving = running.filter(call -> isStop() && call.operation().equals("stop") && !precaution && !inEmergency)
                .flatMap(this::diskOf).filter(calls -> !calls.disk().comparesItself());
        leaving.map(calls -> calls.search(false)).ifPresent(search -> {
            running = Optional.of(search);
            context.calls().begin(service, search, priority, ticket);
        });
        return leaving.isPresent();
    }

    /** The stop succeeds, so that no node is fenced. The finding precedes its end, and holds up the next start. */
    private Optional<Outcome> left(DiskCalls calls, AgentEnded searched) {
        leaving = Optional.empty();
        if (searched.exitCode() == AgentExit.MISPLACED) {
            context.findings().leftInUse(calls.disk(), searched);
        }
        return advance(traversal.on(new OperationEnded(searched.node(), 0), context.now()));
    }

    private Optional<Outcome> adoptOrStart(RunAgent start, AgentEnded searched) {
        adopting = Optional.empty();
        if (searched.exitCode() != 0) {
            return begin(start);
        }
        new Decisions(context).tell(service, "adopt " + start.type() + ":" + start.name() + " on "
                + context.nameOf(context.self()), "it is active already");
        return advance(traversal.on(new OperationEnded(start.node(), 0), context.now()));
    }

    /** Runs a call. The start of a disk first needs its identity, and the locks of its other names. */
    private Optional<Outcome> begin(RunAgent call) {
        var disk = diskOf(call).filter(_ -> call.operation().equals("start"));
        var alias = disk.flatMap(calls -> context.parts().unlockedAlias(service, calls.disk().part()));
        if (alias.isPresent()) {
            return refuse(call, "its disk has just been stored as " + alias.get() + " too");
        }
        disk.filter(DiskCalls::needsIdentifying).ifPresentOrElse(calls -> {
            identifying = Optional.of(call);
            context.findings().identifying(service, calls.disk());
            running = Optional.of(calls.identify());
            context.calls().begin(service, calls.identify(), priority, ticket);
        }, () -> run(call));
        return Optional.empty();
    }

    private Optional<Outcome> startIdentified(RunAgent start, AgentEnded identified) {
        identifying = Optional.empty();
        if (identified.exitCode() == AgentExit.OTHER_DISK
                || diskOf(start).filter(calls -> calls.isOpen(identified)).isPresent()) {
            return refuse(start, identified.output());
        }
        run(start);
        return Optional.empty();
    }

    private Optional<Outcome> refuse(RunAgent start, String why) {
        context.say(Weight.WARNING, service + ": " + start.subject() + " is refused: " + why);
        failures.add(start, new AgentEnded(service, start.node(), 1, why, AgentEnded.Cause.EXITED));
        return advance(traversal.on(new OperationEnded(start.node(), 1), context.now()));
    }

    private Optional<DiskCalls> diskOf(RunAgent call) {
        return configuration.diskAt(call.node())
                .map(disk -> new DiskCalls(service, disk, context.attributes().disks()));
    }

    /** The call that confirms what a probe has found, if this is the start of such a resource. */
    private Optional<RunAgent> searchBefore(RunAgent agent) {
        return configuration.root(service)
                .filter(_ -> agent.operation().equals("start") && context.findings().takeActive(service, agent.node()))
                .stream().flatMap(TreeNode::subtree).filter(use -> use.path().equals(agent.node())).findFirst()
                .flatMap(RunAgent::search).map(call -> call.asProbe().identifying());
    }

    private void run(RunAgent call) {
        var marked = isLastResort(call) ? call.asLastResort() : call;
        var identified = diskOf(call).map(disk -> disk.withIdentity(marked)).orElse(marked);
        var agent = new CallTracking(service, configuration, context).of(identified);
        running = Optional.of(agent);
        if (List.of("start", "stop").contains(call.operation())) {
            context.health().forgetPass(call.node());
        }
        healthWait = Optional.of(call.node()).filter(_ -> call.operation().equals("start")).flatMap(healthWaits::begins)
                .map(use -> new HealthWait(service, context, use, call.node(), operation, isMoveWaiting));
        boolean repairs = isCheck() && !ActionRule.hasDepths(agent.operation());
        var place = repairs ? AgentPriority.RECOVERY : priority;
        unit.ifPresentOrElse(calls -> calls.begin(agent, place, ticket),
                () -> context.calls().begin(service, agent, place, ticket));
    }

    /** Whether a call is a stop whose failure may cost this node its power. A busy mount also fails its volume. */
    private boolean isLastResort(RunAgent call) {
        return call.operation().equals("stop") && !precaution && (inEmergency
                || context.configuration().fencesAfterFailedStop(service)
                || configuration.root(service).stream().flatMap(TreeNode::subtree).anyMatch(SelfFence::isSet));
    }

    /** Whether another traversal has to end something first. */
    boolean isHeldUp() {
        return heldUp;
    }

    /** Whether it is the stop of an instance, and waits for the primary. */
    boolean waitsForPrimary() {
        return heldUp && !begun;
    }

    /** Whether it checks the service's status. */
    boolean isCheck() {
        return operation == Operation.STATUS;
    }

    /** Ends the running agent call of a check. An agent that is repairing the resource is left to finish. */
    void cancelCheck() {
        running.filter(agent -> !heldUp && (ActionRule.hasDepths(agent.operation()) || agent.isHealthCheck()))
                .ifPresent(this::cancel);
    }

    private void cancel(RunAgent agent) {
        if (!context.calls().withdraw(service)) {
            context.say(Weight.WARNING, service + ": ending " + agent.subject() + ", which holds up other work");
            context.put(new ServicesEffect.EndTheAgent(service));
        }
    }

    /** Whether it stops the whole service. */
    boolean isStop() {
        return operation == Operation.STOP;
    }

    /** Goes on after an agent to its end without running anything: what it would still run counts as failed. */
    void abandon(String node, int exitCode) {
        var step = traversal.on(new OperationEnded(node, exitCode), context.now());
        while (step instanceof RunAgent || step instanceof Announce || step instanceof Complain) {
            step = step instanceof RunAgent agent ? traversal.on(new OperationEnded(agent.node(), 1), context.now())
                    : traversal.next(context.now());
        }
    }

    /**
     * Services on this node that have what an agent is about to operate. To this one it is as if it did not run: it is
     * new here, and the other is frozen, or could not be stopped.
     */
    private List<ServiceName> othersHere(RunAgent agent) {
        return configuration.partsOf(agent.node()).stream()
                .flatMap(part -> context.parts().othersWith(part, service).stream()).toList();
    }

    /** Whether the call is for the service itself, whose agent does nothing. Running it would lengthen each outage. */
    private boolean isNoOp(RunAgent agent) {
        return configuration.root(service)
                .filter(root -> root.resource().rule().noOp() && root.path().equals(agent.node())).isPresent();
    }

    /** Where a service may not run and a resource is not probed, its name stands for something of the node's own. */
    private boolean isSpared(RunAgent agent) {
        return precaution && !configuration.allows(service, context.self())
                && configuration.root(service).stream().flatMap(TreeNode::subtree).anyMatch(use ->
                        use.path().equals(agent.node()) && !use.isProbedOn(context.nameOf(context.self())));
    }

    /** The check of an unmanaged resource passes. Its stop is never skipped: the lock would go while it runs. */
    private boolean isUnmanagedCheck(String path) {
        return isCheck() && context.isUnmanaged(path);
    }

    private Optional<Outcome> advance(TraversalStep first) {
        var step = first;
        healthWait = Optional.empty();
        while (true) {
            heldUp = false;
            switch (step) {
                case RunAgent agent when !othersHere(agent).isEmpty() -> {
                    context.say(Weight.DETAIL, agent.line() + " of " + service + " is skipped: "
                            + othersHere(agent).getFirst() + " uses the resource here");
                    int answer = agent.operation().equals("stop") ? 0 : AgentExit.NOT_RUNNING;
                    step = traversal.on(new OperationEnded(agent.node(), answer), context.now());
                }
                // An agent's own repair may start the resource, which needs its lock and no stray copy.
                case RunAgent agent when isCheck() && !ActionRule.hasDepths(agent.operation())
                        && !configuration.partsOf(agent.node()).isEmpty()
                        && (!context.mayStartResources(service, configuration)
                                || new SightingRules(context, service).leadOf(List.of(agent.node())).isPresent()) ->
                    step = traversal.on(new OperationEnded(agent.node(), 1), context.now());
                case RunAgent agent when isNoOp(agent) || isUnmanagedCheck(agent.node()) || isSpared(agent) ->
                        step = traversal.on(new OperationEnded(agent.node(), 0), context.now());
                case RunAgent agent -> {
                    var search = searchBefore(agent);
                    adopting = search.map(_ -> agent);
                    return begin(search.orElse(precaution ? agent.asPrecaution() : agent));
                }
                case Announce(var line) -> {
                    context.say(Weight.DETAIL, line);
                    step = traversal.next(context.now());
                }
                case Complain(var line) -> {
                    context.say(Weight.WARNING, service + ": " + line);
                    step = traversal.next(context.now());
                }
                case Wait(var resource) -> {
                    context.say(Weight.DETAIL, service + " waits for " + resource + ", which another service operates");
                    heldUp = true;
                    context.calls().holdUp(service);
                    return Optional.empty();
                }
                case Finished(var result) -> {
                    if (!result.equals(TraversalResult.SUCCESS) && priority != AgentPriority.CLEANUP) {
                        failures.report(operation);
                    }
                    return Optional.of(new Outcome(result, failures.text()));
                }
            }
        }
    }
}
