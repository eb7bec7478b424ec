package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.config.WatchdogConfig;
import org.quorate.event.ClusterEvent;
import org.quorate.event.store.EventRecorder;
import org.quorate.fencing.ReservationKey;
import org.quorate.health.ClusterStatus;
import org.quorate.health.read.StatusReader;
import org.quorate.proof.ProofFiles;
import org.quorate.proof.Provable;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Gate;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.fence.FenceAction;
import org.quorate.tools.fence.FenceClaim;
import org.quorate.tools.fence.LocalAgents;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkStep;
import org.quorate.whatif.Fate;
import org.quorate.whatif.Prediction;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wire.internal.Proof;

/** One step that fences or reboots a node. Only a new boot of that very node, and of no other, lets it pass. */
record NodeResets(StepContext context) {
    static final String BY_COMMAND = "the command has rebooted the node";

    /** A node that is still a member this long after two token timeouts was not hit. */
    private static final Duration SILENCING = Duration.ofSeconds(20);
    private static final Duration PROBES = Duration.ofSeconds(20);

    private WalkStep step() {
        return context.step();
    }

    private String node() {
        return step().node();
    }

    private ActiveConfig active() {
        return context.active();
    }

    /** Waits until the cluster is well, and fails unless it would survive the loss of the node. */
    Prediction requireDispensable() throws IOException, InterruptedException {
        context.patience().require(() -> step().kind() == WalkStep.Kind.CRASH ? context.wellness().obstacle()
                : context.wellness().obstacleWithout(node()));
        if (step().kind() != WalkStep.Kind.CRASH
                && active().status().nodes().stream()
                        .noneMatch(one -> one.name().equals(node()) && one.maintenance())) {
            throw new IOException("somebody has resumed " + node() + ", so it may run services");
        }
        var prediction = active().predictFailure(node());
        Gate.require(Effect.of(prediction));
        return prediction;
    }

    Walk.Taken take() throws IOException, InterruptedException, Walk.Elsewhere {
        if (step().kind() == WalkStep.Kind.REBOOT && !context.hasBegun() && isRebootedByCommand()) {
            return Walk.Taken.skipped(BY_COMMAND);
        } else if (step().kind() == WalkStep.Kind.REBOOT && !context.hasBegun() && context.terms().asksReboot()
                && !new NodeCommands(context).holds("reboot-if")) {
            return Walk.Taken.skipped(node() + " needs no reboot");
        }
        var prediction = Optional.<Prediction>empty();
        if (!context.hasBegun() || !hasHit()) {
            prediction = Optional.of(reset());
        }
        awaitReturn();
        requireNoOther(rebooted());
        if (step().fences()) {
            prove();
        } else {
            context.wellness().requireNoCopyOn(node());
        }
        return Walk.Taken.passed(step().kind() == WalkStep.Kind.CRASH && prediction.isPresent()
                ? compare(prediction.get()) : "");
    }

    private boolean isRebootedByCommand() throws IOException {
        int run = context.journal().steps().indexOf(new WalkStep(WalkStep.Kind.RUN, node()));
        return run >= 0 && context.journal().beginning(run).isPresent()
                && rebootedSince(context.journal().beginning(run).orElseThrow().mark()).contains(node());
    }

    /** Stores that the step begins, with the present boot of each member. */
    void begin() throws IOException, InterruptedException {
        var boots = boots();
        if (!boots.containsKey(node())) {
            throw new IOException(node() + " does not tell when it has booted; it may have an older release");
        }
        context.ledger().begin(context.index(),
                boots.entrySet().stream().map(NodeResets::word).collect(Collectors.joining(" ")));
    }

    /** Whether the node has booted since the step began, and takes part again. */
    boolean isBack() throws IOException {
        return rebooted().contains(node()) && (step().fences() || takesPart());
    }

    /** Whether the node is a member, and its rgmanager runs. */
    boolean takesPart() throws IOException {
        return context.status().nodes().stream().anyMatch(one -> one.name().equals(node()) && one.rgmanager());
    }

    void awaitReturn() throws IOException, InterruptedException {
        context.patience().require(() -> isBack() ? Optional.empty() : Optional.of(whyNotBack()));
        context.note(node() + " has rejoined");
    }

    private String whyNotBack() throws IOException {
        if (!context.status().has(node()) || step().fences()) {
            return node() + " has not rejoined with a new boot; is it switched on, and does the cluster software start"
                    + " at its boot?";
        } else if (rebooted().contains(node())) {
            return node() + " has booted, but its rgmanager does not run";
        } else if (step().kind() == WalkStep.Kind.REBOOT) {
            var refusal = new NodeTurns(context).answer("reboot").filter(one -> one.isFinal() && !one.is("0")
                    && !one.is("lost"));
            if (refusal.isPresent()) {
                throw new IOException(("reboot has exited with " + refusal.get().status() + " on " + node() + ": "
                        + refusal.get().text()).replaceFirst(": $", ""));
            }
        }
        return node() + " has not gone down for its reboot";
    }

    /** After an interruption, a reset may be on its way. A wrong plug must not be pulled twice. */
    private boolean hasHit() throws IOException, InterruptedException {
        var before = active().status();
        if (before.has(node()) && rebooted().isEmpty()) {
            requireNoOther(awaitDepartures(before));
        }
        requireNoOther(rebooted());
        return !active().status().has(node()) || rebooted().contains(node());
    }

    private Prediction reset() throws IOException, InterruptedException, Walk.Elsewhere {
        boolean own = node().equals(active().status().node());
        if (own && step().fences()) {
            context.ledger().save("it waits for another member at ", context.index(), "");
            throw new Walk.Elsewhere(node() + " cannot watch its own fencing");
        }
        var prediction = requireDispensable();
        if (context.hasBegun() && rebooted().contains(node())) {
            // The reset of an earlier driver was slow, and has ended while this one waited for the node.
            return prediction;
        }
        var before = active().status();
        begin();
        if (step().kind() == WalkStep.Kind.REBOOT) {
            new NodeTurns(context).give("reboot", "");
        } else if (step().subject().isEmpty()) {
            try (var _ = context.ledger().aborts().shield()) {
                starveWatchdog(before);
            }
        } else {
            // Nobody could store this afterwards.
            context.ledger().save("it is at ", context.index(), ", run from " + before.node() + "; if "
                    + before.node() + " went off instead, correct the plug or address of " + node() + " first");
            try (var _ = context.ledger().aborts().shield()) {
                runMethod(before);
            }
        }
        return prediction;
    }

    private void starveWatchdog(ClusterStatus before) throws IOException, InterruptedException {
        var watchdog = WatchdogConfig.of(active().config()).orElseThrow(() ->
                new IOException("cluster.conf has no watchdog any more"));
        EventRecorder.ofCommand(context.paths()).recordNow(new ClusterEvent.Ordered(ClusterEvent.Ordered.Verb.FENCE,
                node(), "", context.terms().by(), ActiveConfig.PROGRAM));
        var turns = new NodeTurns(context);
        turns.give("starve", watchdog.timeout().toSeconds() + (step().kind() == WalkStep.Kind.FENCE ? " alone"
                : " both"));
        context.patience().require(() -> turns.answer("starve").filter(NodeTurns.Answer::isFinal).isPresent()
                || !context.status().has(node()) ? Optional.empty() : Optional.of(node() + " does not answer"));
        var refusal = turns.answer("starve").filter(one -> one.isFinal() && !one.is("0"));
        if (refusal.isPresent()) {
            throw new IOException(node() + ": " + (refusal.get().text().isEmpty() ? "cannot stop feeding its watchdog"
                    : refusal.get().text()));
        }
        requireHit(awaitDepartures(before));
    }

    /**
     * fenced is never told of a success before the node has fallen silent: after a wrong plug, it would give away the
     * services of a node that still runs them. After a crash it is not told at all, so that it acts as in earnest.
     */
    private void runMethod(ClusterStatus before) throws IOException, InterruptedException {
        var reasons = new ArrayList<String>();
        var action = new FenceAction(LocalAgents.begin(ActiveConfig.PROGRAM).catalogue(),
                ReservationKey.complete(active().config()).stream().filter(one -> one.name().equals(node())).findFirst()
                        .filter(_ -> new Provable(active().config()).method(step().proof()).isPresent())
                        .orElseThrow(() -> new IOException("cluster.conf has no such method any more")),
                (_, device) -> reasons.add(device.agent() + ": " + device.detail()), System.err);
        var hits = new ArrayList<FenceAction.Hit>();
        var bystanders = new ArrayList<FenceClaim>();
        try (var claim = FenceClaim.take(active().paths(), node())) {
            before.nodes().stream().map(one -> one.name()).filter(before::has)
                    .filter(one -> !one.equals(node()) && !one.equals(before.node()))
                    .forEach(one -> bystanders.add(FenceClaim.take(active().paths(), one)));
            long began = System.currentTimeMillis();
            if (claim.isOver()) {
                throw new IOException("somebody else has just fenced " + node());
            } else if (action.fence(active().paths(), List.of(Integer.parseInt(step().subject()) - 1), hits::add)
                    != FenceAction.Result.SUCCESS) {
                throw new IOException(reasons.getLast());
            }
            context.watch().reset(node(), began);
            context.note("the method reports success");
            if (step().kind() == WalkStep.Kind.CRASH) {
                claim.end(false);
            }
            var gone = awaitDepartures(before);
            if (!gone.isEmpty() && !gone.contains(node())) {
                awaitReturnOfWrongNodes(gone);
            }
            requireHit(gone);
            claim.end(!active().status().has(node()));
            hits.forEach(hit -> action.reportTime(active().paths(), hit, true));
        } finally {
            bystanders.forEach(FenceClaim::close);
        }
    }

    /**
     * A node that another's plug has hit has a wrong plug itself. With swapped plugs, fenced would reset the two in
     * turn for ever, so the claims hold it back until the node has rejoined and needs no fencing.
     */
    private void awaitReturnOfWrongNodes(List<String> gone) throws IOException, InterruptedException {
        context.patience().await(() -> rebooted().containsAll(gone) || !active().status().has(node()) ? Optional.empty()
                : Optional.of(String.join(", ", gone) + " was hit instead of " + node()
                        + ", and is not fenced while it may come back"));
    }

    /** The first members to leave, or to join anew; none if all stay. */
    private List<String> awaitDepartures(ClusterStatus before) throws IOException, InterruptedException {
        var gone = new ArrayList<String>();
        new Patience(active().config().totem().token().multipliedBy(2).plus(SILENCING)).await(() -> {
            try (var cman = new StatusReader(active().paths(),
                    new StatusReader.Options(ActiveConfig.PROGRAM, PROBES, Optional.empty()))) {
                var now = cman.nodes();
                before.nodes().stream().filter(old -> before.has(old.name()) && now.stream().noneMatch(one ->
                        one.name().equals(old.name()) && one.joinedAtMillis() == old.joinedAtMs()))
                        .forEach(old -> gone.add(old.name()));
            }
            return Optional.of(node() + " is still a member").filter(_ -> gone.isEmpty());
        });
        gone.forEach(one -> context.note(one + " has left the cluster"));
        return gone;
    }

    private void requireHit(List<String> gone) throws IOException {
        requireNoOther(gone);
        if (gone.isEmpty()) {
            throw new IOException(node() + " is still running, so " + (step().subject().isEmpty()
                    ? "its watchdog has not reset it"
                    : "the method has hit another machine, or none; correct its plug"));
        }
    }

    private void requireNoOther(List<String> hit) throws IOException {
        var others = hit.stream().filter(one -> !one.equals(node())).toList();
        if (!others.isEmpty() && step().fences()) {
            throw new IOException(String.join(", ", others) + " went down during the fencing of " + node()
                    + "; check the plugs of both");
        }
    }

    private void prove() throws IOException, InterruptedException {
        var proof = step().proof().at(context.journal().beginning(context.index()).orElseThrow().atMs());
        if (proof.kind().equals(Proof.WATCHDOG) && !new NodeTurns(context).take("fired").is("0")) {
            throw new IOException(node() + ": its watchdog device has not fired in time");
        }
        var fingerprint = new Provable(active().config()).fingerprint(proof);
        // In a crash, the timer may have stood in for the watchdog.
        if (fingerprint.isPresent() && (proof.kind().equals(Proof.METHOD) || step().kind() == WalkStep.Kind.FENCE)) {
            new ProofFiles(active().paths()).noteFencing(new ProofFiles.Entry(proof, fingerprint.get()));
        }
    }

    /** An election among replicas, or a node that is back at once, may change the place. Only no place is a failure. */
    private String compare(Prediction prediction) throws IOException, InterruptedException {
        var lines = new ArrayList<String>();
        for (var outcome : prediction.services().stream().filter(one -> one.is(Fate.MOVES)).toList()) {
            String name = Names.shortName(outcome.service());
            String predicted = String.join(" or ", outcome.to());
            context.patience().require(() -> Optional.of(name + " has not come back; the prediction was " + predicted)
                    .filter(_ -> arrival(outcome.service()).isEmpty()));
            String arrival = arrival(outcome.service()).orElseThrow();
            lines.add(name + " came back on " + arrival
                    + (outcome.to().contains(arrival) ? ", as predicted" : ", but the prediction was " + predicted));
        }
        return String.join("; ", lines);
    }

    /** Where a service has come back first. */
    private Optional<String> arrival(String service) {
        return new Course(context.journal()).movedBy(context.index()).stream()
                .filter(one -> one.service().equals(service) && !one.lasts()).map(Outage::to).findFirst();
    }

    /** The members that have booted since the step began. */
    private List<String> rebooted() throws IOException {
        return rebootedSince(context.mark());
    }

    private List<String> rebootedSince(String mark) throws IOException {
        var before = List.of(mark.split(" "));
        return boots().entrySet().stream().filter(now -> !before.contains(word(now))
                && before.stream().anyMatch(old -> old.startsWith(now.getKey() + "="))).map(Map.Entry::getKey).toList();
    }

    private static String word(Map.Entry<String, String> boot) {
        return word(boot.getKey(), boot.getValue());
    }

    /** How the mark of a step names one boot of a node. */
    static String word(String node, String boot) {
        return node + "=" + Integer.toHexString(boot.hashCode());
    }

    private SortedMap<String, String> boots() throws IOException {
        var boots = new TreeMap<String, String>();
        try {
            new InternalClient(active().paths().socket("ccsd"), ActiveConfig.PROGRAM)
                    .ask(new InternalRequest.ProbesQuery(PROBES.toMillis())).stream()
                    .flatMap(reply -> ((InternalReply.Probes) reply).members().stream())
                    .filter(one -> !one.boot().isEmpty()).forEach(one -> boots.put(one.node(), one.boot()));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
        return boots;
    }
}
