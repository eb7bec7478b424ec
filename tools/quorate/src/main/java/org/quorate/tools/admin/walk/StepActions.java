package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Patience;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.WalkStep.Kind;

/**
 * Takes the steps on the real cluster.
 *
 * @param scrubber removes secrets from what agents have said
 */
record StepActions(Paths paths, Ledger ledger, OutageWatch watch, UnaryOperator<String> scrubber)
        implements Walk.Actions {
    /** For a service that is down, and on which no agent is at work. */
    private static final Duration LAST_WAIT = Duration.ofSeconds(10);
    /** An event reaches the record a moment after it has happened. */
    private static final Duration RECORDING = Duration.ofMillis(300);

    private StepContext contextOf(int index) throws IOException {
        return new StepContext(ActiveConfig.read(paths), ledger, index);
    }

    @Override
    public Walk.Taken take(int index) throws IOException, InterruptedException, Walk.Elsewhere {
        var context = contextOf(index);
        var kind = context.step().kind();
        var taken = switch (kind) {
            case MOVE -> new ServiceMoves(context).move();
            case TRY -> new ServiceMoves(context).tryOut();
            case RETURN -> new ServiceMoves(context).putBack();
            case DRAIN -> context.step().restores() ? new Drains(context).drainAgain() : new Drains(context).drain();
            case RESUME -> new Drains(context).resume();
            case ASK -> new NodeCommands(context).askForWork();
            case RUN -> new NodeCommands(context).run();
            case FENCE, CRASH, REBOOT -> new NodeResets(context).take();
        };
        boolean endsVisit = kind == Kind.RESUME || kind == Kind.CRASH;
        boolean isLast = index == ledger.journal().steps().size() - 1;
        if (!ledger.journal().cleansUp() && (endsVisit ? taken.outcome() == Outcome.PASSED : isLast)) {
            context.patience().require(context.wellness()::obstacle);
        }
        return taken;
    }

    @Override
    public Walk.Taken stop(int index) throws IOException, InterruptedException {
        var context = contextOf(index);
        var kind = context.step().kind();
        if (kind == Kind.RUN) {
            return new NodeCommands(context).end();
        } else if (kind == Kind.ASK) {
            new NodeCommands(context).end();
        }
        if (kind == Kind.REBOOT) {
            return new NodeReadings(context).whyNotBack().isEmpty() ? Walk.Taken.PASSED
                    : new Walk.Taken(Outcome.STOPPED, "a reboot that has been ordered goes on");
        }
        return new Walk.Taken(Outcome.STOPPED, "");
    }

    @Override
    public Walk.Taken keepDrained(int index) throws IOException {
        return new Drains(contextOf(index)).keep();
    }

    @Override
    public Optional<String> trouble() {
        return DriverHealth.troubleOf(paths);
    }

    @Override
    public void awaitServices() throws IOException, InterruptedException {
        var active = ActiveConfig.read(paths);
        var status = active.status();
        status.nodes().stream().filter(node -> !node.member()).forEach(node -> watch.gone(node.name(), ledger.now()));
        var limit = ledger.journal().terms().orElseThrow().timeout();
        new Patience(Collections.min(List.of(limit, LAST_WAIT))).await(() -> down(active, StepActions::mayComeBack));
        new Patience(limit).await(() -> down(active, ServiceMoves::isUnderWay));
        Thread.sleep(RECORDING);
        new RecordedOutages(ledger.journal()).read(paths);
    }

    private static boolean mayComeBack(ClusterStatus.Service service) {
        return !service.isRecordedAs(ServiceState.DISABLED) && !service.isRecordedAs(ServiceState.FAILED);
    }

    private Optional<String> down(ActiveConfig active, Predicate<ClusterStatus.Service> which) throws IOException {
        return active.status().services().stream().filter(one -> ledger.journal().isDown(one.name())).filter(which)
                .findFirst().map(one -> Names.shortName(one.name()) + " is down");
    }

    @Override
    public String scrub(String detail) {
        return scrubber.apply(detail);
    }
}
