package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.config.NodeConfig;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.OpenWalk;
import org.quorate.tools.admin.node.NodeChanges;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.walk.Outage;

/** The steps that drain and resume a node, by the code of the single commands. */
record Drains(StepContext context) {
    private String node() {
        return context.step().node();
    }

    Walk.Taken drain() throws IOException, InterruptedException {
        var wellness = context.wellness();
        context.patience().require(() -> context.hasBegun() ? wellness.obstacleWithout(node()) : wellness.obstacle());
        context.awaitEarlierAttempt();
        var change = changes().drain(node(), true);
        if (!change.changes() && !context.hasBegun()) {
            throw new IOException("somebody else has drained " + node());
        }
        context.begin();
        context.gate().pass(change);
        return holdInPatch();
    }

    /** Waits for no state of the cluster, since the drain may be what stands in its way. */
    Walk.Taken resume() throws IOException, InterruptedException {
        if (isDrained() && new OpenWalk(context.paths()).isAdopted(node())) {
            return Walk.Taken.skipped("somebody else has drained " + node() + " too, so it stays drained");
        }
        context.begin();
        try {
            context.patience().require(this::tryResume);
        } finally {
            if (!isDrained()) {
                context.journal().resume(node());
            }
        }
        return context.journal().cleansUp() ? Walk.Taken.PASSED : holdInPatch();
    }

    /** A service that is down may be about to start elsewhere, so it is watched until that is known. */
    Walk.Taken resumeIfNeeded() throws IOException, InterruptedException {
        var wellness = context.wellness();
        context.patience().await(() -> context.status().services().stream()
                .anyMatch(one -> context.journal().isDown(one.name()) && StepActions.mayComeBack(one))
                && wellness.stranded(node()).isEmpty() ? Optional.of("a service is down") : Optional.empty());
        var stranded = wellness.stranded(node());
        if (stranded.isPresent() || !isDrained()) {
            var taken = resume();
            return taken.detail().isEmpty() ? Walk.Taken.passed(stranded.orElse("")) : taken;
        }
        return Walk.Taken.skipped(node() + " stays drained, because it may be unfit for services");
    }

    /** A node that has just booted may refuse an update for a moment. */
    private Optional<String> tryResume() throws IOException, InterruptedException {
        try {
            if (context.journal().outages(0).stream().anyMatch(Outage::lasts)) {
                changes().resumeAtOnce(node());
            } else {
                context.gate().pass(changes().drain(node(), false));
            }
            return Optional.empty();
        } catch (IOException refused) {
            if (!isDrained() && !context.journal().cleansUp()) {
                throw refused;
            }
            return isDrained() ? Optional.of(node() + " is still drained: " + refused.getMessage()) : Optional.empty();
        }
    }

    private Walk.Taken holdInPatch() throws IOException, InterruptedException {
        return context.journal().mode().patches() ? new ServiceMoves(context).hold(List.of()) : Walk.Taken.PASSED;
    }

    private NodeChanges changes() throws IOException {
        return new NodeChanges(context.paths(), NodeSteps.inCluster(context.paths(), context.terms().timeout()));
    }

    private boolean isDrained() throws IOException {
        return ActiveConfig.read(context.paths()).config().node(node()).filter(NodeConfig::maintenance).isPresent();
    }
}
