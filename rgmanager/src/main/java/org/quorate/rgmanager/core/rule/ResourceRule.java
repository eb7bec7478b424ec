package org.quorate.rgmanager.core.rule;

import java.util.List;
import java.util.Optional;
import org.quorate.agents.UniqueGroup;

/**
 * A resource type: what its agent's meta-data says.
 *
 * @param type            the agent's name for it; types are told apart ignoring case
 * @param agent           file name of the agent in the folder of agents, or its full path
 * @param parameters      the primary one in front
 * @param actions         in the meta-data's order
 * @param children        in the meta-data's order
 * @param maxInstances    how often one resource may be used in the whole tree; 0 is without limit
 * @param initOnAdd       whether a new root of this type is stopped everywhere before its first start
 * @param destroyOnDelete whether a root of this type is stopped when it leaves the configuration
 * @param api             how the agent is spoken to
 * @param groups          of an OCF agent: parameters of which no two resources may have the same values together
 * @param refusal         why no resource of this type is started, if so
 * @param pidFile         of an OCF agent: the default of its parameter for a pid file
 * @param noOp            whether the agent says that its operations do nothing and succeed
 * @param probes          whether the agent has the action {@code probe}
 * @param quietDemotion   whether the agent verifies its demotion itself, and its replicas then need no preparation
 */
public record ResourceRule(String type, String agent, List<ParameterRule> parameters, List<ActionRule> actions,
        List<ChildRule> children, int maxInstances, boolean initOnAdd, boolean destroyOnDelete,
        AgentApi api, List<UniqueGroup> groups, Optional<String> refusal, Optional<String> pidFile, boolean noOp,
        boolean probes, boolean quietDemotion) {

    public ResourceRule {
        parameters = List.copyOf(parameters);
        actions = List.copyOf(actions);
        children = List.copyOf(children);
        groups = List.copyOf(groups);
    }

    /** Whether children of a type have a level, be it of their start or of their stop. */
    public boolean givesLevel(String childType) {
        return children.stream().anyMatch(c -> c.type().equals(childType) && c.levelled());
    }

    /** The operation that tells a running resource of new values. */
    public String reconfigOperation() {
        return api == AgentApi.OCF && actions.stream().anyMatch(action -> action.name().equals(OcfReload.FORMER_ACTION))
                ? OcfReload.FORMER_ACTION : "reconfig";
    }

    ResourceRule withParameters(List<ParameterRule> replaced) {
        return new ResourceRule(type, agent, replaced, actions, children, maxInstances, initOnAdd,
                destroyOnDelete, api, groups, refusal, pidFile, noOp, probes, quietDemotion);
    }
}
