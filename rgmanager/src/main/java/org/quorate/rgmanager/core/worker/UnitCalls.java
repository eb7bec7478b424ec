package org.quorate.rgmanager.core.worker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.AgentPriority;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** What is different about the agent calls of a traversal over a primary or an instance. */
record UnitCalls(ServiceName name, ReplicatedServices.Unit unit, ServiceConfiguration configuration,
        CoreContext context) {
    /** Empty for an ordinary service. */
    static Optional<UnitCalls> of(ServiceName name, ServiceConfiguration configuration, CoreContext context) {
        return configuration.replicated().unit(name).map(unit -> new UnitCalls(name, unit, configuration, context));
    }

    /** Whether it is the instance of another node, of which nothing is ever here. */
    boolean isForeign() {
        return unit.isInstance() && unit.node() != context.self();
    }

    /** Whether a stop has to wait: the content of the primary stands on the instance. */
    boolean waitsForPrimary() {
        return unit.isInstance() && context.units().isPrimaryInTheWay(unit.service());
    }

    /** Has a call run, with the variables of an instance unless it is for the content of the primary. */
    void begin(RunAgent call, AgentPriority priority, long ticket) {
        if (!unit.isInstance() && roleOf(call) == Role.PLAIN) {
            context.calls().begin(name, call, priority, ticket);
            return;
        }
        var variables = new PlanVariables(configuration, unit.service(), context.self());
        var told = variables.withSiblings(unit.isInstance() ? call : asInstanceRuns(call));
        context.calls().beginFor(ReplicatedServices.instance(unit.service(), context.self()), name,
                plan(call).map(plan -> variables.withPlan(told, plan)).orElse(told), priority, ticket);
    }

    /** An instance that an update has not reached yet is promoted and demoted with the values that it runs with. */
    private RunAgent asInstanceRuns(RunAgent call) {
        var defined = configuration.resources().resources().find(call.type(), call.name()).map(Resource::attributes);
        return context.units().replicas(unit.service())
                .filter(use -> use.resource().type().equals(call.type()) && use.resource().name().equals(call.name()))
                .filter(use -> !defined.equals(Optional.of(use.runningAttributes()))).findFirst()
                .flatMap(use -> RunAgent.of(use, call.operation(), 0))
                .map(old -> new RunAgent(call.node(), old.agent(), call.type(), call.name(), call.operation(),
                        call.arguments(), call.depth(), old.environment(), old.timeout(), call.pidFile(),
                        call.tracking())).orElse(call);
    }

    /** Without agreement nothing is known of the others, and an empty list would say that none runs. */
    private Optional<Plan> plan(RunAgent call) {
        if (ActionRule.hasDepths(call.operation())) {
            return Optional.empty();
        }
        return context.units().plan(name).or(() -> context.agreed() ? Optional.of(ownStop()) : Optional.empty());
    }

    /** A stop that no coordinator has planned, as at a shutdown. */
    private Plan ownStop() {
        var self = List.of(context.self());
        var active = configuration.nodes().keySet().stream()
                .filter(node -> context.record(ReplicatedServices.instance(unit.service(), node)).owner() != 0)
                .toList();
        var master = Stream.of(context.record(unit.service()).owner()).filter(node -> node != 0).toList();
        return new Plan(unit.service(), active, master, unit.isInstance() ? List.of() : self,
                unit.isInstance() ? self : List.of(), List.of(), List.of());
    }

    /**
     * The end of a call as the traversal is to take it. A check passes if the resource has the role that this node has
     * given it. A code that says "promoted" is left only where it must not be.
     */
    AgentEnded judged(RunAgent call, AgentEnded ended) {
        if (!ActionRule.hasDepths(call.operation()) || roleOf(call) != Role.REPLICA) {
            return ended;
        }
        var promotion = context.units().promotions(unit.service())
                .filter(use -> use.resource().type().equals(call.type()) && use.resource().name().equals(call.name()))
                .filter(use -> use.footprint().mayRun()).findFirst();
        int code = ended.exitCode();
        // A role that was changed by hand is no failure while a plan is about to adopt it.
        var adopter = new SightingRules(context, unit.service()).adopter();
        if ((promotion.isPresent() || adopter.equals(Optional.of(context.self()))) && AgentExit.isPromoted(code)) {
            return code == AgentExit.PROMOTED_FAILED ? with(ended, 1, ended.output()) : with(ended, 0, "");
        }
        boolean replica = code == 0 || code == AgentExit.DEGRADED;
        return replica && promotion.filter(TreeNode::inUse).isPresent() && adopter.isEmpty()
                ? with(ended, 1, "it is not promoted any more") : ended;
    }

    private static AgentEnded with(AgentEnded ended, int code, String output) {
        return new AgentEnded(ended.service(), ended.node(), code, output, ended.cause());
    }

    private Role roleOf(RunAgent call) {
        return configuration.root(name).stream().flatMap(TreeNode::subtree)
                .filter(use -> use.path().equals(call.node())).map(TreeNode::role).findFirst().orElse(Role.PLAIN);
    }
}
