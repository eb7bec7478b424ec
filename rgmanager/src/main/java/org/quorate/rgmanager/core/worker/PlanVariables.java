package org.quorate.rgmanager.core.worker;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** The variables that tell an instance's agent of its siblings and of the plan, as it knows them from Pacemaker. */
public final class PlanVariables {
    private static final String META = "OCF_RESKEY_CRM_meta_";
    /** Agents compare an empty list with this. */
    private static final String EMPTY = " ";

    private final ServiceConfiguration configuration;
    private final ServiceName service;
    private final int self;
    /** The node ids that may have an instance, ascending; a node's place in it is its index. Immutable. */
    private final List<Integer> nodes;

    public PlanVariables(ServiceConfiguration configuration, ServiceName service, int self) {
        this.configuration = configuration;
        this.service = service;
        this.self = self;
        nodes = configuration.nodes().keySet().stream().filter(node -> configuration.allows(service, node)).toList();
    }

    /** The call with the variables that every call has. */
    public RunAgent withSiblings(RunAgent call) {
        var variables = new LinkedHashMap<String, String>();
        variables.put(META + "clone", Integer.toString(index(self)));
        variables.put(META + "clone_max", Integer.toString(count()));
        variables.put(META + "allowed_uname", list(nodes, configuration::nameOf));
        variables.put(META + "clone_node_max", "1");
        variables.put(META + "globally_unique", "false");
        variables.put(META + "notify", "true");
        variables.put(META + "on_node", configuration.nameOf(self));
        if (configuration.replicated().hasPrimary(service)) {
            Stream.of("master_max", "master_node_max", "promoted_max", "promoted_node_max")
                    .forEach(name -> variables.put(META + name, "1"));
            variables.put(META + "promotable", "true");
        }
        variables.put("OCF_RESKEY_crm_feature_set", "3.16.2");
        return call.with(variables);
    }

    /** The call with the sets of a plan. */
    public RunAgent withPlan(RunAgent call, Plan plan) {
        var sets = new LinkedHashMap<String, List<Integer>>();
        Stream.of(Plan.Step.values()).forEach(step -> sets.put(step.word(), plan.nodes(step)));
        var replicas = plan.active().stream().filter(node -> !plan.master().contains(node)).toList();
        sets.put("active", plan.active());
        sets.put("inactive", nodes.stream().filter(node -> !plan.active().contains(node))
                .sorted(Comparator.comparing(node -> !plan.start().contains(node)))
                .limit(Math.max(0, count() - plan.active().stream().filter(nodes::contains).count())).sorted()
                .toList());
        Stream.of("master", "promoted").forEach(name -> sets.put(name, plan.master()));
        Stream.of("slave", "unpromoted").forEach(name -> sets.put(name, replicas));
        var variables = new LinkedHashMap<String, String>();
        sets.forEach((name, set) -> {
            variables.put(META + "notify_" + name + "_uname", list(set, configuration::nameOf));
            variables.put(META + "notify_" + name + "_resource", list(set, node -> call.name() + ":" + index(node)));
        });
        return call.with(variables);
    }

    /** The call of {@code notify} for one side of a step. */
    public RunAgent asNotification(RunAgent call, PlanCall about) {
        return withPlan(withSiblings(call), about.plan()).with(META + "notify_operation", about.step().word())
                .with(META + "notify_type", about.phase() == PlanCall.Phase.PRE ? "pre" : "post");
    }

    /** How many instances there are when all is well. */
    private int count() {
        return Math.min(nodes.size(), configuration.replicated().limit(service).orElse(nodes.size()));
    }

    /** A node that the domain no longer allows comes after the others. */
    private int index(int node) {
        return nodes.contains(node) ? nodes.indexOf(node) : nodes.size();
    }

    private static String list(List<Integer> set, IntFunction<String> words) {
        return set.isEmpty() ? EMPTY : set.stream().map(words::apply).collect(Collectors.joining(" "));
    }
}
