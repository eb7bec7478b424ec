package org.quorate.tools.admin.walk;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.api.rgmanager.RgEvent;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.api.rgmanager.Touched;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.health.ClusterStatus;
import org.quorate.proof.Provable;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Gate;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.node.NodeChanges;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.admin.service.ServiceOrders;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/**
 * Takes the steps on the real cluster. Each may be repeated after an interruption.
 *
 * @param scrub removes secrets from what agents have said
 */
record StepActions(Paths paths, WalkRequest request, Journal journal, SettleWait settle, UnaryOperator<String> scrub,
        PrintWriter progress) implements Walk.Actions {
    @Override
    public Walk.Taken take(int index) throws IOException, InterruptedException, Walk.Elsewhere {
        boolean repeated = journal.beginning(index).isPresent();
        var watch = new OutageWatch(Map.of());
        String detail;
        boolean passed = false;
        try {
            var active = ActiveConfig.read(paths);
            var provable = new Provable(active.config());
            watch = new OutageWatch(active.status().services().stream()
                    .filter(one -> one.isRecordedAs(ServiceState.STARTED)
                            && provable.service(one.name()).filter(ServiceSettings::hasOwner).isPresent())
                    .collect(Collectors.toMap(ClusterStatus.Service::name, ClusterStatus.Service::owner)));
            try (var _ = subscribe(active.config(), watch)) {
                detail = act(index, active, watch);
                passed = true;
            }
        } catch (IOException | RefusedException failure) {
            detail = String.valueOf(failure.getMessage());
            var step = journal.steps().get(index);
            if (step.kind() == WalkStep.Kind.RESUME && isDrained(step.node())) {
                throw new IOException(step.node() + " is still drained: " + detail, failure);
            }
        }
        long now = System.currentTimeMillis();
        return new Walk.Taken(new Journal.Ending(now, passed, repeated ? -1 : watch.longestMs(now),
                scrub.apply(detail).strip()), watch.events());
    }

    private boolean isDrained(String node) throws IOException {
        return ActiveConfig.read(paths).names().nodeElements()
                .anyMatch(one -> one.attribute("name", "").equals(node)
                        && one.attribute(NodeConfig.MAINTENANCE).isPresent());
    }

    private Closeable subscribe(ClusterConfig config, OutageWatch watch) throws IOException, RefusedException {
        var client = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of(ActiveConfig.PROGRAM),
                event -> {
                    var record = ((RgEvent.ServiceChanged) event).record();
                    watch.changed(record.name().text(), config.node(record.owner()).map(NodeConfig::name)
                            .filter(_ -> record.is(ServiceState.STARTED, ServiceState.MIGRATING)).orElse(""),
                            System.currentTimeMillis());
                });
        client.call(new RgRequest.Subscribe(), settle.limit());
        return client;
    }

    private String act(int index, ActiveConfig active, OutageWatch watch)
            throws IOException, InterruptedException, Walk.Elsewhere {
        var step = journal.steps().get(index);
        var patience = new Patience(settle.limit());
        var wellness = new Wellness(paths, request.mode(), journal);
        var resets = new NodeResets(active, journal, index, patience, wellness, watch);
        boolean cleansUp = journal.isAborted() || !journal.failures().isEmpty();
        String detail = "";
        switch (step.kind()) {
            case MOVE, DRAIN -> {
                boolean drained = step.kind() == WalkStep.Kind.DRAIN && journal.beginning(index).isPresent();
                patience.require(() -> drained ? wellness.obstacleWithout(step.node()) : wellness.obstacle());
                change(index);
            }
            case RETURN -> {
                // A former primary has to catch up first. If it does not, the gate says why.
                patience.await(() -> catchingUp(step, active.status()));
                change(index);
            }
            case RESUME -> {
                if (cleansUp && journal.steps().contains(new WalkStep(WalkStep.Kind.RUN, step.node(), ""))
                        && active.status().has(step.node())) {
                    patience.require(new NodeScripts(step.node())::runningPatch);
                }
                patience.require(() -> tryChange(index));
            }
            case RUN -> {
                resets.requireDispensable();
                journal.begin(index, "", System.currentTimeMillis());
                new NodeScripts(step.node()).patch(request.script(), journal.beganMs(), progress);
            }
            case FENCE, CRASH, REBOOT -> detail = resets.take();
        }
        boolean endsVisit = step.kind() == WalkStep.Kind.RESUME || step.kind() == WalkStep.Kind.CRASH;
        if (!cleansUp && (endsVisit || index == journal.steps().size() - 1)) {
            patience.require(wellness::obstacle);
        }
        return detail;
    }

    /** A node that has just booted may refuse an update for a moment. */
    private Optional<String> tryChange(int index) throws IOException, InterruptedException {
        try {
            change(index);
            return Optional.empty();
        } catch (IOException refused) {
            if (!isDrained(journal.steps().get(index).node())) {
                throw refused;
            }
            return Optional.of(refused.getMessage());
        }
    }

    private static Optional<String> catchingUp(WalkStep step, ClusterStatus status) {
        return status.instances().stream().filter(one -> one.service().equals(step.subject())
                        && one.node().equals(step.node()) && one.replica() && !one.canTakeOver())
                .findFirst().map(one -> one.node() + " cannot take over yet: " + one.note());
    }

    /** By the code of the single commands. A change that an interruption has cut short goes on, so it is waited for. */
    private void change(int index) throws IOException, InterruptedException {
        var step = journal.steps().get(index);
        boolean ofNode = step.subject().isEmpty();
        if (journal.beginning(index).isPresent() || step.restores()) {
            settle.await(paths, ActiveConfig.PROGRAM, System.err);
        }
        var change = ofNode ? new NodeChanges(paths, new NodeSteps(settle.limit(), progress))
                .drain(step.node(), step.kind() == WalkStep.Kind.DRAIN)
                : new ServiceOrders(paths, step.subject()).bringTo(step.node());
        if (step.kind() == WalkStep.Kind.MOVE && !change.changes()) {
            if (ActiveConfig.read(paths).status().services().stream()
                    .noneMatch(one -> one.name().equals(step.subject()) && one.owner().equals(step.node()))) {
                throw new IOException("somebody has stopped the service");
            }
            // It has arrived, but nobody has seen its check.
            change = PlannedChange.of(
                    Effect.NONE.touching(Touched.ofServices(List.of(ServiceName.parse(step.subject())))),
                    _ -> { });
        }
        journal.begin(index, "", System.currentTimeMillis());
        new Gate(paths, settle).pass(change);
    }
}
