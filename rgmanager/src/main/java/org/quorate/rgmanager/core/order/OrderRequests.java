package org.quorate.rgmanager.core.order;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.agreement.OrderCall.Kind;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wording.Phrase;

/** The {@link ServiceOrder}s of clients on this node. Each is checked here, and then sent to all managers. */
public final class OrderRequests {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final RequestRouter router;
    private final Answers answers;
    private final Settling settling;
    private final Probes probes;
    private final Readiness readiness;
    private final LastingOrders lasting;
    /** The clients whose orders are with the managers; empty without quorum, since no answer comes then. */
    private final SortedSet<Long> open = new TreeSet<>();

    public OrderRequests(CoreContext context, PeerCalls peerCalls, RequestRouter router, Answers answers,
            Settling settling, Probes probes, Readiness readiness) {
        this.readiness = readiness;
        this.probes = probes;
        this.context = context;
        this.peerCalls = peerCalls;
        this.router = router;
        this.answers = answers;
        this.settling = settling;
        lasting = new LastingOrders(context, router, answers, new OrderWrites(context, peerCalls));
    }

    public void asked(long client, ServiceOrder order) {
        open.add(client);
        switch (order) {
            case ServiceOrder.HandsOn _ when context.configuration().nodes().keySet().stream()
                    .anyMatch(context::isHandsOff) || !context.agreed() ->
                    afterProbes(client, ProbePurpose.RESUME, context.declared().stream()
                            .filter(service -> !context.isFrozenByOrder(service)).toList(), order);
            case ServiceOrder.SetManaged(var service, _, boolean managed) when managed && isDeclared(service) ->
                    afterProbes(client, ProbePurpose.ORDER, List.of(service), order);
            default -> carryOut(client, order);
        }
    }

    private void afterProbes(long client, ProbePurpose purpose, List<ServiceName> services, ServiceOrder order) {
        probes.after(purpose, services, () -> services.stream()
                .flatMap(service -> new SightingRules(context, service).unanswered(0).stream()).findFirst()
                .ifPresentOrElse(why -> refuse(client, ServiceResult.FAILURE, why), () -> carryOut(client, order)));
    }

    private void probe(long client, ServiceOrder.Probe order) {
        var services = order.services().isEmpty() ? context.declared() : order.services().stream()
                .filter(this::isDeclared).flatMap(one -> probes.withDependents(one).stream()).distinct().toList();
        var purpose = order.resuming() ? ProbePurpose.RESUME_PREVIEW : ProbePurpose.SURVEY;
        // A preview follows, and has to start from the tests by which the move will be decided.
        var mayMove = order.services().stream()
                .filter(one -> !order.resuming() && isDeclared(one) && context.record(one).is(ServiceState.STARTED))
                .toList();
        readiness.beforePreview(mayMove, () -> probes.after(purpose, services, () -> end(client,
                probes.reachAll() ? new Answer(ServiceResult.SUCCESS, 0, "") : new Answer(ServiceResult.WARNING, 0,
                        "probes need quorum"))));
    }

    private void carryOut(long client, ServiceOrder order) {
        if (!isReady()) {
            if (open.remove(client)) {
                answers.give(client, router.notReady());
            }
            return;
        }
        switch (order) {
            case ServiceOrder.Probe probe -> probe(client, probe);
            case ServiceOrder.CheckSettled(int version) ->
                    settling.check(version, List.of(), answer -> end(client, answer));
            case ServiceOrder.CheckChange change ->
                    settling.check(change.configVersion(), List.of(change), answer -> end(client, answer));
            case ServiceOrder.RunChecks() -> new OwnerChecks(context, peerCalls).ask(answer -> end(client, answer));
            case ServiceOrder.Ban ban -> ban(client, ban);
            case ServiceOrder.LiftBan(var service, int node) -> send(client, service, node, Kind.LIFT_BAN);
            case ServiceOrder.ResetFailures(var service) -> send(client, service, 0, Kind.RESET_FAILURES);
            case ServiceOrder.EndCopy _, ServiceOrder.Reload _, ServiceOrder.NotePause _
                    when context.members().installed().release() < Epoch.THIS_RELEASE ->
                    refuse(client, ServiceResult.INVALID, "a member runs an older release");
            case ServiceOrder.Reload reload -> new Reloads(context, peerCalls, reload, answer -> end(client, answer))
                    .begin();
            case ServiceOrder.NotePause note -> notePause(client, note);
            case ServiceOrder.Overrule(var service, int node) -> overrule(client, service, node);
            case ServiceOrder.EndCopy(var service, int node) -> endCopy(client, service, node);
            case ServiceOrder.AcceptDisk(var service, var name) -> acceptDisk(client, service, name);
            case ServiceOrder.RestartResource(var service, var name) ->
                    forResource(client, service, name, path -> new OrderCall(Kind.RESTART, path, 0));
            case ServiceOrder.SetManaged(var service, var name, boolean managed) ->
                    forResource(client, service, name, path -> new OrderCall(managed ? Kind.MANAGE : Kind.UNMANAGE,
                            path, 0));
            case ServiceOrder.HandsOff(int node) -> forNode(client, node, Kind.HANDS_OFF);
            case ServiceOrder.HandsOn(int node, boolean isOff) ->
                    forNode(client, node, isOff ? Kind.RELEASE : Kind.HANDS_ON);
            case ServiceOrder.ApplyUpdate(var service) -> applyUpdate(client, service);
            case ServiceOrder.ApplyUpdates(int node) -> forNode(client, node, Kind.APPLY_UPDATES);
            case ServiceOrder.Lasting(var act) -> handOver(client,
                    () -> router.afterCatchingUp(client, act, () -> lasting.ask(client, act)));
            case ServiceOrder.CopyOrders(var from, var to) -> handOver(client, () -> lasting.copy(client, from, to));
            case ServiceOrder.CopyBans(int from, int to) -> handOver(client, () -> lasting.copy(client, from, to));
            default -> throw new AssertionError(order + " has no number on the wire");
        }
    }

    private void handOver(long client, Runnable answerer) {
        open.remove(client);
        answerer.run();
    }

    private boolean isReady() {
        return context.quorate() && context.members().takesPart() && !context.ending();
    }

    public void look() {
        lasting.writes().look();
        while (!open.isEmpty() && !context.quorate()) {
            answers.give(open.removeFirst(), router.notReady());
        }
    }

    private void ban(long client, ServiceOrder.Ban ban) {
        if (ban.node() == 0) {
            refuse(client, ServiceResult.NO_NODE, "a ban needs a node of cluster.conf");
        } else if (ban.seconds() < 0 || ban.seconds() > ServiceOrder.Ban.LONGEST_SECONDS) {
            refuse(client, ServiceResult.INVALID, "a ban lasts at most ten years, or has no end");
        } else {
            long now = Math.max(context.wallSeconds(), context.attributes().orders().time());
            send(client, ban.service(), ban.node(),
                    new OrderCall(Kind.BAN, ban.seconds() == 0 ? 0 : now + ban.seconds()));
        }
    }

    private void notePause(long client, ServiceOrder.NotePause note) {
        Function<String, OrderCall> call = path -> new OrderCall(Kind.NOTE_PAUSE, path,
                note.seconds() == 0 ? 0 : context.wallSeconds() + note.seconds(), List.of(), note.reason());
        if (note.seconds() < 0 || note.seconds() > ServiceOrder.Ban.LONGEST_SECONDS
                || note.reason().length() > ServiceOrder.NotePause.LONGEST_REASON) {
            refuse(client, ServiceResult.INVALID, "the pause is too long, or its reason is");
        } else if (note.resource().isEmpty()) {
            send(client, note.service(), 0, call.apply(""));
        } else {
            forResource(client, note.service(), note.resource(), call);
        }
    }

    private void overrule(long client, ServiceName service, int node) {
        if (!context.isConfigured(node)) {
            refuse(client, ServiceResult.NO_NODE, "name a node of cluster.conf");
        } else if (isDeclared(service) && probes.sightings().toOverrule(service, node).isEmpty()) {
            refuse(client, ServiceResult.INVALID, "the probes have found nothing of " + service + " on "
                    + context.nameOf(node));
        } else {
            send(client, service, node, Kind.OVERRULE);
        }
    }

    private void endCopy(long client, ServiceName service, int node) {
        if (!isDeclared(service) || !context.isOnline(node)) {
            refuse(client, ServiceResult.INVALID, "name a service, and a node on which rgmanager runs");
        } else {
            peerCalls.order(node, service, node, new OrderCall(Kind.END_COPY, 0), DecisionKind.BY_COMMAND + " on "
                    + context.nameOf(context.self()), answer -> end(client, answer));
        }
    }

    /** The writes reach all members before the order that follows them, so its answer confirms both. */
    private void acceptDisk(long client, ServiceName service, String name) {
        var by = context.configuration();
        var all = Stream.of(service, ReplicatedServices.instance(service, context.self()))
                .flatMap(unit -> by.root(unit).stream()).flatMap(TreeNode::subtree)
                .flatMap(use -> by.diskAt(use.path()).stream()).toList();
        var named = all.stream().filter(disk -> name.isEmpty() || name.equals(disk.use().resource().name())
                || name.equals(disk.use().resource().fullName())).toList();
        if (!isDeclared(service)) {
            refuse(client, ServiceResult.NO_SERVICE, router.unknown(service));
        } else if (named.isEmpty()) {
            refuse(client, ServiceResult.INVALID, service + " has no disk or volume group" + (all.isEmpty() ? ""
                    : " " + name + "; it has " + all.stream().map(disk -> disk.use().resource().fullName())
                            .collect(Collectors.joining(", "))));
        } else if (context.record(service).is(ServiceState.STARTED)) {
            refuse(client, ServiceResult.INVALID, service + " runs, and keeps its disks while it does; stop it first");
        } else {
            probes.disks().accept(service, named);
            send(client, service, 0, Kind.RESET_FAILURES);
        }
    }

    private void forNode(long client, int node, Kind kind) {
        if (node != 0 && !context.isConfigured(node)) {
            refuse(client, ServiceResult.NO_NODE, "cluster.conf has no node " + node);
        } else if (kind == Kind.RELEASE && (node == 0 || context.members().isMember(node))) {
            refuse(client, ServiceResult.INVALID, node == 0 ? "name the node that is off"
                    : context.nameOf(node) + " is a member, so it is not off; start rgmanager there");
        } else {
            peerCalls.order(context.self(), node, new OrderCall(kind, 0), answer -> confirm(client, answer));
        }
    }

    private void applyUpdate(long client, ServiceName service) {
        var handsOff = new RefusalReasons(service, context).handsOff();
        if (!isDeclared(service)) {
            refuse(client, ServiceResult.NO_SERVICE, router.unknown(service));
        } else if (handsOff.isPresent()) {
            refuse(client, ServiceResult.FROZEN, handsOff.get());
        } else {
            peerCalls.order(context.self(), service, 0, OrderCall.APPLY_UPDATES, "", answer -> end(client, answer));
        }
    }

    private void forResource(long client, ServiceName service, String name, Function<String, OrderCall> call) {
        // Only plans operate the resources of instances.
        var all = context.configuration().root(service).stream().flatMap(root -> root.subtree().skip(1))
                .filter(use -> use.subtree().allMatch(one -> one.role() == Role.PLAIN)).toList();
        var found = all.stream().filter(use -> name.equals(use.resource().name())
                || name.equals(use.resource().fullName()) || name.equals(use.path())).map(TreeNode::path).toList();
        if (found.size() == 1 || !isDeclared(service)) {
            send(client, service, 0, call.apply(String.join("", found)));
        } else if (!found.isEmpty()) {
            refuse(client, ServiceResult.INVALID, name + " is ambiguous; write " + String.join(" or ", found));
        } else if (context.isUnit(service)) {
            refuse(client, ServiceResult.INVALID, service + " has no resource " + name + " in <primary>; for its"
                    + " instances, use " + Phrase.RESTART_INSTANCES.mark(service) + ", or "
                    + Phrase.PAUSE_OPTION.mark(service));
        } else {
            refuse(client, ServiceResult.INVALID, service + " has no resource " + name + "; it has " + (all.isEmpty()
                    ? "none" : all.stream().map(use -> use.resource().fullName()).collect(Collectors.joining(", "))));
        }
    }

    private boolean isDeclared(ServiceName service) {
        return context.configuration().has(service) && !context.configuration().replicated().isInstance(service);
    }

    private void send(long client, ServiceName service, int node, Kind kind) {
        send(client, service, node, new OrderCall(kind, 0));
    }

    private void send(long client, ServiceName service, int node, OrderCall call) {
        if (!isDeclared(service)) {
            refuse(client, ServiceResult.NO_SERVICE, router.unknown(service));
        } else if (node != 0 && !context.isConfigured(node)) {
            refuse(client, ServiceResult.NO_NODE, "cluster.conf has no node " + node);
        } else {
            peerCalls.order(answerer(service), service, node, call, router.origin(client),
                    answer -> answered(client, service, node, call, answer));
        }
    }

    /** The latest owner answers, so that the order is in force there when the client goes on. */
    private int answerer(ServiceName service) {
        var record = context.record(service);
        int owner = record.owner() == 0 ? record.lastOwner() : record.owner();
        return context.isOnline(owner) ? owner : context.self();
    }

    private void answered(long client, ServiceName service, int node, OrderCall call, Answer answer) {
        boolean lasts = !List.of(Kind.RESTART, Kind.RESET_FAILURES, Kind.OVERRULE).contains(call.kind());
        if (answer.result() == ServiceResult.NO_NODE && call.kind() != Kind.RESTART
                && context.members().takesPart()) {
            // The member that was to answer has gone. The others may have applied the order, which does no harm twice.
            send(client, service, node, call);
        } else if (lasts) {
            confirm(client, answer);
        } else {
            end(client, answer);
        }
    }

    private void confirm(long client, Answer answer) {
        if (answer.result() != ServiceResult.SUCCESS) {
            end(client, answer);
        } else if (open.remove(client)) {
            answers.confirm(client, new RgReply.Ended(answer.result(), answer.owner(), answer.why()));
        }
    }

    private void refuse(long client, ServiceResult result, String why) {
        end(client, new Answer(result, 0, why));
    }

    private void end(long client, Answer answer) {
        if (open.remove(client)) {
            answers.give(client, new RgReply.Ended(answer.result(), answer.owner(), answer.why()));
        }
    }
}
