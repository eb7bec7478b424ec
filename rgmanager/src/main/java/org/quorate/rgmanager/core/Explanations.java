package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.FAILED;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;
import static org.quorate.api.rgmanager.ServiceState.STOPPING;
import static org.quorate.api.rgmanager.ServiceState.UNINITIALIZED;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.Decision;
import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.StopOrder;
import org.quorate.rgmanager.core.policy.Suitability;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.StartBlocker;

/** Why a service is where it is, for those who ask. */
final class Explanations {
    private final CoreContext context;
    private final ServiceName service;
    private final ServiceRecord record;

    /** Explains this service, which the configuration has. */
    Explanations(CoreContext context, ServiceName service) {
        this.context = context;
        this.service = service;
        record = Replication.summary(context, service);
    }

    Explanation explanation() {
        var nodes = Suitability.ofAll(service, List.copyOf(context.configuration().nodes().keySet()), context).stream()
                .map(this::node).toList();
        return new Explanation(record, context.agreed(), context.records().locked(), policy(), nodes,
                context.history().of(service), waitsFor(), resources());
    }

    private List<Explanation.Resource> resources() {
        return context.configuration().root(service).filter(_ -> latestOwner() == context.self()).stream()
                .flatMap(Explanations::descendants)
                .map(use -> new Explanation.Resource(use.path(), use.state().name().toLowerCase(Locale.ROOT))).toList();
    }

    private static Stream<TreeNode> descendants(TreeNode parent) {
        return parent.children().stream().flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private int latestOwner() {
        return record.owner() == 0 ? record.lastOwner() : record.owner();
    }

    private String waitsFor() {
        return context.calls().awaitedBy(service).or(this::waitsForDependents).orElseGet(this::waitsToStart);
    }

    private Optional<String> waitsForDependents() {
        return new StopOrder(context).stopping(service).stream().filter(_ -> record.is(STOPPING)).findFirst()
                .map(dependent -> "the stop of " + dependent + ", which depends on it");
    }

    private String waitsToStart() {
        boolean wanted = context.agreed() && !record.is(DISABLED, UNINITIALIZED, FAILED) && !record.frozen();
        return wanted ? new StartBlocker(service, context).obstacle().orElseGet(this::nobodyStartsIt) : "";
    }

    /** Who has removed the cause of a failure expects it to start by itself. */
    private String nobodyStartsIt() {
        if (context.isUnit(service)) {
            return Replication.whyDown(context, context.configuration().replicated().serviceOf(service)).orElse("");
        }
        var lacking = context.configuration().root(service).flatMap(TreeNode::lacking);
        if (record.is(STOPPED) && lacking.isPresent()) {
            return lacking.get() + " on " + context.nameOf(context.self())
                    + "; install it and restart rgmanager there, or enable the service on a node that has it";
        }
        boolean atRest = record.is(STOPPED) && record.transition() != 0 && !context.locked();
        boolean nowhere = context.online().stream()
                .allMatch(n -> context.score(service, n, context.online()) == Score.ILLEGAL);
        var maintained = context.online().stream().filter(context::isMaintained).findFirst();
        if (atRest && nowhere && maintained.isPresent()) {
            return "a node that can run it: " + new RefusalReasons(service, context).maintained(maintained.get());
        }
        if (record.is(STOPPED) && nowhere && context.configuration().relations().concern(service)) {
            return "a node that its rules allow; it starts as soon as there is one";
        }
        var retry = context.retries().due(service, context.records().version(service));
        if (atRest && retry.isPresent()) {
            return new MemberChoice(context).dependencyMet(service)
                    ? "the next attempt to start it, in " + Math.max(0, context.now().until(retry.get()).toSeconds())
                            + " s; clusvcadm -e " + service + " tries now, and -d ends the attempts"
                    : new RefusalReasons(service, context).dependency();
        }
        return atRest ? "clusvcadm -e " + service + ", or a membership change; it does not start by itself"
                : "";
    }

    private Explanation.Node node(Suitability node) {
        var attributes = context.attributes().all().stream().filter(_ -> context.isUnit(service))
                .filter(value -> value.node() == node.node() && !AttributeNames.isOwn(value.name()))
                .map(value -> value.name() + "=" + value.value()).collect(Collectors.joining(" "));
        return new Explanation.Node(node.node(), node.name(), node.presence() == Presence.ONLINE,
                node.score().name().toLowerCase(Locale.ROOT), node.room(),
                node.why() + (attributes.isEmpty() ? "" : "; attributes: " + attributes));
    }

    private Explanation.Policy policy() {
        var policy = context.policy(service);
        var domain = context.configuration().domainOf(service);
        var limit = context.restarts(service);
        var dependency = new MemberChoice(context).decisiveDependency(service);
        return new Explanation.Policy(policy.domain().orElse(""), domain.isPresent(),
                domain.map(FailoverDomain::ordered).orElse(false),
                domain.map(FailoverDomain::restricted).orElse(false),
                domain.map(FailoverDomain::nofailback).orElse(false), policy.recovery(),
                limit.map(Threshold::limit).orElse(0), limit.map(t -> t.expiry().toSeconds()).orElse(0L),
                limit.map(this::restarts).orElse(0), policy.autostart(), policy.exclusive(),
                dependency.map(ServiceName::text).orElse(""),
                dependency.map(d -> context.record(d).state().text()).orElse(""),
                policy.dependsSoftly() ? "soft" : "hard",
                policy.migratable());
    }

    /** They are counted where it runs; what others know of that is what came with the last decision there. */
    private int restarts(Threshold here) {
        int at = latestOwner();
        Optional<Decision> last = context.history().of(service).reversed().stream().filter(d -> d.node() == at)
                .findFirst();
        return at == context.self() ? here.count(context.now()) : last.map(Decision::restarts).orElse(0);
    }
}
