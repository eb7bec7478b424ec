package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.WatchdogConfig;
import org.quorate.event.ClusterEvent;
import org.quorate.event.store.EventRecorder;
import org.quorate.prediction.Prediction;
import org.quorate.proof.ProofFiles;
import org.quorate.proof.Provable;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.core.ResetEffect;
import org.quorate.tools.core.ResetEvent;
import org.quorate.tools.core.ResetStep;
import org.quorate.walk.WalkStep;

/** Takes one step that fences or reboots a node, by carrying out the effects of its {@link ResetStep}. */
final class NodeResets {
    static final String BY_COMMAND = "the command has rebooted the node";
    private static final Duration KERNEL_WAIT = Duration.ofSeconds(20);

    private final StepContext context;
    private final WalkStep step;
    private final String node;
    private final NodeReadings readings;
    private final NodeTurns turns;
    private final ResetStep core;
    /** The effects that have not been carried out yet. */
    private List<ResetEffect> effects = List.of();
    private Optional<Prediction> prediction = Optional.empty();
    private Optional<MethodTrial> trial = Optional.empty();
    private Optional<Aborts.Shield> shield = Optional.empty();

    NodeResets(StepContext context) throws IOException {
        this.context = context;
        step = context.step();
        node = step.node();
        readings = new NodeReadings(context);
        turns = new NodeTurns(context);
        core = new ResetStep(step, context.status().node(), context.terms().timeout(),
                context.active().config().totem().token());
    }

    Walk.Taken take() throws IOException, InterruptedException, Walk.Elsewhere {
        if (step.kind() == WalkStep.Kind.REBOOT && !context.hasBegun()) {
            if (isRebootedByCommand()) {
                return Walk.Taken.skipped(BY_COMMAND + kernel().map(words -> "; " + words).orElse(""));
            } else if (context.terms().asksReboot() && !new NodeCommands(context).holds("reboot-if")) {
                return Walk.Taken.skipped(node + " needs no reboot");
            }
        }
        feed(new ResetEvent.Started(context.hasBegun() ? Optional.of(context.mark()) : Optional.empty()));
        try {
            while (!effects.isEmpty()) {
                var effect = effects.getFirst();
                effects = effects.subList(1, effects.size());
                switch (effect) {
                    case ResetEffect.Action action -> carryOut(action);
                    case ResetEffect.Request request -> answer(request);
                }
            }
        } finally {
            release();
        }
        if (step.kind() == WalkStep.Kind.REBOOT) {
            return Walk.Taken.passed(kernel().orElse(""));
        }
        return Walk.Taken.passed(step.kind() == WalkStep.Kind.CRASH && prediction.isPresent()
                ? new CrashOutcome(context).compare(prediction.get()) : "");
    }

    /** Shows whether a kernel update has taken effect. The reboot has passed even if the node does not tell. */
    private Optional<String> kernel() throws InterruptedException {
        try {
            return Optional.of(turns.take("kernel", KERNEL_WAIT)).filter(answer -> answer.is("0"))
                    .map(answer -> node + " runs kernel " + answer.text());
        } catch (IOException silent) {
            return Optional.of("the kernel of " + node + " is unknown: " + silent.getMessage());
        }
    }

    private boolean isRebootedByCommand() throws IOException {
        int run = context.journal().steps().indexOf(new WalkStep(WalkStep.Kind.RUN, node));
        return run >= 0 && context.journal().beginning(run).isPresent()
                && readings.boots().rebootedSince(context.journal().beginning(run).orElseThrow().mark()).contains(node);
    }

    private void feed(ResetEvent event) {
        effects = core.on(event);
    }

    private void carryOut(ResetEffect.Action action) throws IOException, InterruptedException {
        switch (action) {
            case ResetEffect.Begin(var mark) -> context.ledger().begin(context.index(), mark);
            case ResetEffect.StoreRemark(var remark) ->
                    context.ledger().save("it is at ", context.index(), ", " + remark);
            case ResetEffect.DeferAborts() -> shield = Optional.of(context.ledger().aborts().shield());
            case ResetEffect.OrderReboot() -> turns.give("reboot", "");
            case ResetEffect.TellFenced(var success) -> trial.orElseThrow().claim().end(success);
            case ResetEffect.ReportTime() -> trial.orElseThrow().reportTime();
            case ResetEffect.Release() -> release();
            case ResetEffect.Note(var line) -> context.note(line);
            case ResetEffect.RecordProof() -> recordProof();
            case ResetEffect.RequireNoCopy() -> new StrayCopies(context).requireNone();
        }
    }

    private void answer(ResetEffect.Request request) throws IOException, InterruptedException, Walk.Elsewhere {
        switch (request) {
            case ResetEffect.Read(var subject) -> feed(read(subject));
            case ResetEffect.Await(var subject, var limit) -> new Patience(limit).await(() -> look(subject));
            // A wait leaves this effect behind only when its limit has passed.
            case ResetEffect.KeepWaiting(var missing) -> feed(new ResetEvent.TimedOut(missing));
            case ResetEffect.Predict() -> {
                prediction = Optional.of(context.active().predictFailure(node));
                feed(readings.loss(prediction.get()));
            }
            case ResetEffect.Claim(var bystanders) -> {
                trial = Optional.of(new MethodTrial(context, bystanders));
                feed(new ResetEvent.Claimed(trial.get().claim().isOver()));
            }
            case ResetEffect.RunMethod() -> feed(new ResetEvent.MethodEnded(trial.orElseThrow().run()));
            case ResetEffect.Starve() -> {
                starveWatchdog();
                feed(new ResetEvent.Starved());
            }
            case ResetEffect.AskWatchdog() -> feed(new ResetEvent.WatchdogAsked(turns.take("fired").is("0")));
            case ResetEffect.Pass() -> { }
            case ResetEffect.Fail(var why) -> throw new IOException(why);
            case ResetEffect.HandOver(var why) -> {
                context.ledger().save("it waits for another member at ", context.index(), "");
                throw new Walk.Elsewhere(why);
            }
        }
    }

    /** One look of a wait. Returns what is still missing. */
    private Optional<String> look(ResetEffect.Subject subject) throws IOException {
        var event = read(subject);
        feed(event);
        if (!(effects.getFirst() instanceof ResetEffect.KeepWaiting(var missing))) {
            return Optional.empty();
        } else if (step.kind() == WalkStep.Kind.REBOOT && event instanceof ResetEvent.NodesSeen seen
                && seen.members().has(node) && !seen.boots().rebootedSince(context.mark()).contains(node)) {
            requireRebootAccepted();
        }
        return Optional.of(missing);
    }

    private ResetEvent read(ResetEffect.Subject subject) throws IOException {
        return switch (subject) {
            case HEALTH -> new ResetEvent.HealthSeen(readings.obstacle());
            case NODES -> readings.nodes();
            case MEMBERS -> new ResetEvent.MembersSeen(readings.members());
        };
    }

    private void requireRebootAccepted() throws IOException {
        var refusal = turns.answer("reboot").filter(one -> one.isFinal() && !one.is("0") && !one.is("lost"));
        if (refusal.isPresent()) {
            throw new IOException(("reboot has exited with " + refusal.get().status() + " on " + node + ": "
                    + refusal.get().text()).replaceFirst(": $", ""));
        }
    }

    private void starveWatchdog() throws IOException, InterruptedException {
        var watchdog = WatchdogConfig.of(context.active().config()).orElseThrow(() ->
                new IOException("cluster.conf has no watchdog any more"));
        EventRecorder.ofCommand(context.paths()).recordNow(new ClusterEvent.Ordered(ClusterEvent.Ordered.Verb.FENCE,
                node, "", context.terms().by(), ActiveConfig.PROGRAM));
        turns.give("starve", watchdog.timeout().toSeconds() + (step.kind() == WalkStep.Kind.FENCE ? " alone"
                : " both"));
        context.patience().require(() -> turns.answer("starve").filter(NodeTurns.Answer::isFinal).isPresent()
                || !context.status().has(node) ? Optional.empty() : Optional.of(node + " does not answer"));
        var refusal = turns.answer("starve").filter(one -> one.isFinal() && !one.is("0"));
        if (refusal.isPresent()) {
            throw new IOException(node + ": " + (refusal.get().text().isEmpty() ? "cannot stop feeding its watchdog"
                    : refusal.get().text()));
        }
    }

    private void recordProof() throws IOException {
        var proof = step.proof().at(context.journal().beginning(context.index()).orElseThrow().atMs());
        var fingerprint = new Provable(context.active().config()).fingerprint(proof);
        if (fingerprint.isPresent()) {
            new ProofFiles(context.paths()).noteFencing(new ProofFiles.Entry(proof, fingerprint.get()));
        }
    }

    private void release() {
        try {
            trial.ifPresent(MethodTrial::close);
        } finally {
            trial = Optional.empty();
            shield.ifPresent(Aborts.Shield::close);
            shield = Optional.empty();
        }
    }
}
