package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.OcfName;
import org.quorate.config.postgres.Holdings;
import org.quorate.config.postgres.WatermarkDate;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.attribute.AgentView;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.OcfRule;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wording.Phrase;

/** The instances of one service as people and agents see them. */
record InstanceRows(Instances instances) {
    /** One for each node that may have an instance, or still has one. */
    List<Instance> all() {
        var configuration = context().configuration();
        return instances.nodes(node -> configuration.allows(instances.service(), node) || instances.mayRun(node))
                .stream().map(this::on).toList();
    }

    /** Those of them that are replicas. */
    Stream<ServiceFacts.Replica> replicas() {
        return instances.nodes(node -> state(node).equals("replica")).stream().map(node -> new ServiceFacts.Replica(
                instances.service(), node, instances.againstPromotion(node).isEmpty(), lag(node)));
    }

    Stream<ServiceFacts.Finding> findings() {
        var ofAgents = instances.nodes(instances::runs).stream().flatMap(node -> resources(node)
                .flatMap(use -> context().attribute(node, AttributeNames.findings(use.resource().name())).stream())
                .flatMap(text -> ServiceFacts.Finding.allOf(instances.service(), node, text)));
        return Stream.of(ofAgents, holdings(), heldRivals()).flatMap(some -> some);
    }

    /** Without a primary, the service is down and says why. */
    private Stream<ServiceFacts.Finding> heldRivals() {
        return instances.nodes(node -> instances.isRivalOfPrimary(node)
                        && context().configuration().allows(instances.service(), node)).stream()
                .map(node -> new ServiceFacts.Finding(instances.service(), node, ServiceFacts.Subject.ATTENTION,
                        List.of(ServiceFacts.Finding.IMPOSSIBLE, ServiceFacts.Finding.RIVAL)));
    }

    private Stream<ServiceFacts.Finding> holdings() {
        int primary = instances.primary();
        return resources(primary).filter(_ -> primary != 0)
                .flatMap(use -> context().attribute(primary, Holdings.attribute(use.resource().name())).stream())
                .flatMap(text -> Holdings.parse(text).stream())
                .flatMap(holdings -> ServiceFacts.Finding.allOf(instances.service(), primary, holdings));
    }

    /** Without a primary, nothing keeps the agent's value up to date. */
    private long lag(int node) {
        return resources(node).filter(_ -> instances.head().is(STARTED))
                .flatMap(use -> context().attribute(node, AttributeNames.lag(use.resource().name())).stream())
                .filter(text -> text.matches("[0-9]{1,18}")).mapToLong(Long::parseLong).max()
                .orElse(ServiceFacts.NO_LAG);
    }

    private Instance on(int node) {
        return new Instance(instances.service(), node, state(node),
                instances.promotion().score(node).filter(_ -> instances.mayRun(node)).map(String::valueOf).orElse(""),
                Stream.concat(Stream.of(note(node)), lastChange(node)).filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    private String state(int node) {
        var record = instances.recordOn(node);
        if (instances.mayRun(node) && !context().isOnline(node)) {
            return "unknown";
        }
        if (record.is(FAILED) || instances.fault(node).isPresent() && instances.isWanted()
                && !instances.isSpare(node)) {
            return "failed";
        }
        if (!instances.mayRun(node)) {
            return "stopped";
        }
        if (record.is(STARTED) && instances.hasPrimary()) {
            return instances.head().is(STARTED) && instances.head().owner() == node ? "primary" : "replica";
        }
        return record.state().text();
    }

    private String note(int node) {
        if (!context().isOnline(node)) {
            return new RefusalReasons(instances.service(), context()).away(node);
        }
        if (instances.recordOn(node).is(FAILED)) {
            return "it could not be stopped; "
                    + Phrase.REPAIR_INSTANCE.mark(instances.service(), context().nameOf(node))
                    + " tries again";
        }
        if (!instances.isWanted()) {
            return instances.promotion().separation(node).orElse("");
        }
        if (instances.isSpare(node)) {
            return instances.unwanted(node).orElseGet(() -> "spare"
                    + instances.fault(node).map(why -> "; its last instance failed: " + why).orElse(""));
        }
        var outdated = Stream.of("runs by an older definition").filter(_ -> instances.isOutdated(node));
        var ofAgents = resources(node).filter(_ -> instances.mayRun(node)).map(use -> use.resource().name())
                .flatMap(name -> Stream.concat(context().attribute(node, AttributeNames.note(name)).stream(),
                        context().attribute(node, AttributeNames.age(name)).filter(_ -> instances.primary() == 0)
                                .stream()));
        return instances.fault(node).or(() -> instances.unwanted(node)).orElseGet(() -> Stream.of(outdated, ofAgents,
                doubt(node).stream()).flatMap(some -> some).collect(Collectors.joining("; ")));
    }

    /** Dates a copy that has no instance to do so, while an administrator may have to choose between copies. */
    private Stream<String> lastChange(int node) {
        if (instances.runs(node) || context().attributes().isComplete()) {
            return Stream.empty();
        }
        var rivals = context().attributes().rivals();
        return context().configuration().replicated().promoted(instances.service()).stream()
                .map(WatermarkDate::attribute)
                .flatMap(name -> (rivals.exist() ? rivals.value(node, name) : context().attribute(node, name)).stream())
                .flatMap(text -> WatermarkDate.in(text).stream()).map(time -> "its data was still changing at " + time);
    }

    /** What an agent cannot know when it calls its copy fit. */
    private Optional<String> doubt(int node) {
        if (!instances.runs(node) || instances.primary() != 0
                || context().configuration().replicated().promoted(instances.service()).isEmpty()) {
            return Optional.empty();
        }
        if (context().attributes().rivals().exist()) {
            return instances.promotion().separation(node).or(() -> Optional.of("other nodes have gone on separately"));
        }
        if (!context().missedAtColdStart().isEmpty()) {
            return Optional.of("this data and its record may be outdated");
        }
        return instances.promotion().isOverruled(node) ? Optional.of("a forced start has given up this data")
                : Optional.empty();
    }

    /** Why the instance on a node does not run; with node 0, why none does. */
    String whyStopped(int node) {
        return all().stream().filter(row -> node == 0 || row.node() == node).map(row -> context().nameOf(row.node())
                + ": " + (row.note().isEmpty() ? row.state() : row.note())).collect(Collectors.joining("; "));
    }

    /** The service's record. Without a primary, it is started while any instance is, and the first one owns it. */
    ServiceRecord summary() {
        var head = instances.head();
        var started = instances.nodes(node -> instances.mayRun(node) && instances.recordOn(node).is(STARTED));
        if (instances.hasPrimary() || started.isEmpty()) {
            return head;
        }
        return head.ownedBy(started.getFirst()).in(STARTED, started.stream()
                .mapToLong(node -> instances.recordOn(node).transition()).min().orElseThrow());
    }

    /**
     * A victim's instance counts until it is fenced, so that no agent elects a new primary before. A new primary counts
     * once its promotion is announced, and no sooner: a check of pgsql that sees one waits for what its promotion
     * writes, and so holds that up. Nor later: redis looks for the primary only in that notification.
     *
     * @param announced the node that the agents were last told is the primary; 0 for none
     */
    Stream<AgentView.Running> running(int announced) {
        int holder = instances.head().holder();
        int primary = instances.head().is(STARTING) && holder != announced ? 0 : holder;
        return instances.nodes(instances::mayRun).stream().flatMap(node -> resources(node).map(use ->
                new AgentView.Running(instances.service(), use.resource().name(), agentOf(use), node,
                        use.role() == Role.REPLICA && primary == node,
                        instances.fault(node).isPresent() && instances.recordOn(node).is(STARTED))));
    }

    private static String agentOf(TreeNode use) {
        var resource = use.resource();
        return resource.rule().api() != AgentApi.OCF ? resource.type() : new OcfName(
                resource.property(OcfRule.PROVIDER).orElse(""), resource.property(OcfRule.VARIANT).orElse(""))
                .toString();
    }

    private Stream<TreeNode> resources(int node) {
        return context().configuration().root(instances.on(node)).stream().flatMap(root -> root.subtree().skip(1));
    }

    private CoreContext context() {
        return instances.context();
    }
}
