package org.quorate.rgmanager.core.report;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.TypedDecision;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.policy.StopOrder;
import org.quorate.rgmanager.core.policy.Suitability;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.StartBlocker;
import org.quorate.wording.Phrase;

/** Why a service is where it is, for those who ask. */
public final class Explanations {
    private final CoreContext context;
    private final Readiness readiness;
    private final ServiceName service;
    private final ServiceRecord record;

    /** Explains this service, which the configuration has. */
    public Explanations(CoreContext context, Readiness readiness, ServiceName service) {
        this.context = context;
        this.readiness = readiness;
        this.service = service;
        record = Replication.summary(context, service);
    }

    public Explanation explanation() {
        var nodes = Suitability.ofAll(service, List.copyOf(context.configuration().nodes().keySet()), context).stream()
                .map(this::node).toList();
        return new Explanation(record, context.agreed(), context.records().locked(), policy(), nodes,
                context.history().of(service).stream().map(TypedDecision::shown).toList(), waitsFor(), resources());
    }

    private List<Explanation.Resource> resources() {
        return context.configuration().root(service).filter(_ -> latestOwner() == context.self()).stream()
                .flatMap(Explanations::descendants)
                .map(use -> new Explanation.Resource(use.path(), use.state().name().toLowerCase(Locale.ROOT),
                        context.health().state(service, use).text(), context.health().answer(service, use))).toList();
    }

    private static Stream<TreeNode> descendants(TreeNode parent) {
        return parent.children().stream().flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private int latestOwner() {
        return record.owner() == 0 ? record.lastOwner() : record.owner();
    }

    public String waitsFor() {
        return waitsForTests().or(() -> context.calls().awaitedBy(service).map(call -> "an agent: " + call))
                .or(this::waitsForDependents).orElseGet(this::target);
    }

    private Optional<String> waitsForTests() {
        var nodes = readiness.awaited(service).stream().map(context::nameOf).toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of("the test of whether " + String.join(" and ", nodes)
                + (nodes.size() == 1 ? " is" : " are") + " ready for it; a test that hangs counts as passed after "
                + Readiness.LIMIT.toSeconds() + " s");
    }

    private Optional<String> waitsForDependents() {
        return new StopOrder(context).stopping(service).stream().filter(_ -> record.is(STOPPING)).findFirst()
                .map(dependent -> "the stop of " + dependent + ", which depends on it");
    }

    /** The service's {@link Target} in words, and what this member sees in the way of a start. */
    private String target() {
        if (!context.agreed() || context.isUnit(service)) {
            return context.agreed() && !record.is(DISABLED, FAILED) && !record.frozen() ? blocker().or(() ->
                    Replication.whyDown(context, context.configuration().replicated().serviceOf(service)))
                    .or(() -> context.unmanaged(service)).orElse("")
                    : "";
        }
        return switch (context.targets().of(service)) {
            case Target.Stay() -> blocker().filter(_ -> record.is(STARTED) && !record.frozen())
                    .or(() -> context.unmanaged(service)).orElse("");
            case Target.Start(int node, var why) -> blocker().or(this::lacking)
                    .orElse("its start on " + context.nameOf(node) + ": " + why);
            case Target.Move(int node, _, var why) -> "its move to " + context.nameOf(node) + ": " + why;
            case Target.Stop(_, var why) -> "its stop: " + why;
            case Target.MakeRoom(int node, var others, _) -> others.getLast() + " to give way on "
                    + context.nameOf(node);
            case Target.Mark _ -> "";
            case Target.Wait(var reason, var what, _) -> switch (reason) {
                case REFUSED, RETRY, BUSY -> lacking().or(this::blocker).orElse(what);
                case DEPENDENCY -> "its dependency: " + what;
                case FROZEN, LOCKED, FENCING, UNATTENDED, HALTED, MEMBER, SIGHTING, NOT_READY, NO_NODE -> what;
            };
        };
    }

    private Optional<String> blocker() {
        return new StartBlocker(service, context).awaited();
    }

    private Optional<String> lacking() {
        return context.configuration().root(service).flatMap(TreeNode::lacking).filter(_ -> record.is(STOPPED))
                .map(why -> "an administrator: " + why + " on " + context.nameOf(context.self())
                        + "; install it and restart rgmanager there, or " + Phrase.TO_START.mark()
                        + " the service on a node that has it");
    }

    private Explanation.Node node(Suitability node) {
        var attributes = context.attributes().all().stream().filter(_ -> context.isUnit(service))
                .filter(value -> value.node() == node.node() && !AttributeNames.isOwn(value.name()))
                .map(value -> value.name() + "=" + value.value()).collect(Collectors.joining(" "));
        // Another reason may hide a ban or a lack, which would then come as a surprise.
        String why = node.why() + Stream.of(context.ban(service, node.node()), context.lack(service, node.node()))
                .flatMap(Optional::stream).filter(more -> !node.why().contains(more)).map(more -> "; " + more)
                .collect(Collectors.joining());
        return new Explanation.Node(node.node(), node.name(), node.presence() == Presence.ONLINE,
                node.score().name().toLowerCase(Locale.ROOT), node.room(),
                why + (attributes.isEmpty() ? "" : "; attributes: " + attributes));
    }

    private Explanation.Policy policy() {
        var policy = context.policy(service);
        var domain = context.configuration().domainOf(service);
        var limit = context.restarts(service);
        var dependency = new StartRule(context, service).decisiveDependency();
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
        var last = context.history().of(service).reversed().stream().filter(d -> d.node() == at)
                .findFirst();
        return at == context.self() ? here.count(context.now()) : last.map(TypedDecision::restarts).orElse(0);
    }
}
