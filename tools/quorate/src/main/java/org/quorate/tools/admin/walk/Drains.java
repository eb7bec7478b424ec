package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.OpenWalk;
import org.quorate.tools.admin.lastrelease.SoftDrains;
import org.quorate.tools.admin.node.NodeChanges;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.given.GivenCommands;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkStore;

/** The steps that drain and resume a node, by the code of the single commands. */
record Drains(StepContext context) {
    private String node() {
        return context.step().node();
    }

    Walk.Taken drain() throws IOException, InterruptedException {
        var wellness = context.wellness();
        context.patience().require(() -> context.hasBegun() ? wellness.obstacleWithout(node()) : wellness.obstacle());
        context.awaitEarlierAttempt();
        if (!isDrained()) {
            var kind = SoftDrains.kindBeside(wellness.problems());
            var change = changes().drainAs(node(), kind);
            context.begin();
            values().write("", WalkNote.SOFT, kind == NodeConfig.Drain.SOFT ? id() : "");
            context.gate().pass(change);
        } else if (!context.hasBegun()) {
            throw new IOException("somebody else has drained " + node());
        }
        return holdInPatch();
    }

    /** Takes the resume of a patched node back, unless the failure of its trial had nothing to do with that node. */
    Walk.Taken drainAgain() throws IOException, InterruptedException {
        var wellness = context.wellness();
        if (!context.hasBegun() && (isDrained() || wellness.faultOf(node()).isEmpty()
                && !new StepChooser(context.journal()).hasLostService(node()))) {
            return Walk.Taken.skipped("");
        }
        context.begin();
        changes().drainAtOnce(node(), SoftDrains.kindBeside(wellness.problems()));
        return Walk.Taken.PASSED;
    }

    /** Waits for no state of the other nodes, since the drain may be what stands in their way. */
    Walk.Taken resume() throws IOException, InterruptedException {
        var journal = context.journal();
        if (isDrained() && new OpenWalk(context.paths()).isAdopted(node())
                || present() == NodeConfig.Drain.HARD && values().read("", WalkNote.SOFT).equals(id())) {
            return Walk.Taken.skipped("somebody else has drained " + node() + " too, so it stays drained");
        } else if (journal.mode().patches() && !journal.cleansUp() && !context.hasBegun()) {
            context.patience().require(() -> context.wellness().faultOf(node()));
        }
        context.begin();
        try {
            context.patience().require(this::tryResume);
        } finally {
            if (!isDrained()) {
                journal.resume(node());
            }
        }
        return journal.cleansUp() ? Walk.Taken.PASSED : holdInPatch();
    }

    Walk.Taken keep() throws IOException {
        if (isDrained()) {
            return Walk.Taken.skipped(node() + " stays drained, because it may be unfit for services");
        }
        context.journal().resume(node());
        return Walk.Taken.PASSED;
    }

    /** A node that has just booted may refuse an update for a moment. A clean-up heeds no prediction. */
    private Optional<String> tryResume() throws IOException, InterruptedException {
        try {
            if (context.journal().cleansUp()) {
                changes().drainAtOnce(node(), NodeConfig.Drain.NONE);
                if (context.journal().outages(0).stream().noneMatch(Outage::lasts)) {
                    context.awaitSettled();
                }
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
        var active = ActiveConfig.read(context.paths()).onBehalfOf(GivenCommands.loginOf(context.terms().by()));
        return new NodeChanges(active, NodeSteps.inCluster(context.paths(), context.terms().timeout()));
    }

    private boolean isDrained() throws IOException {
        return present() != NodeConfig.Drain.NONE;
    }

    private NodeConfig.Drain present() throws IOException {
        return ActiveConfig.read(context.paths()).config().node(node()).map(NodeConfig::drain)
                .orElse(NodeConfig.Drain.NONE);
    }

    private WalkStore.Values values() {
        return WalkStore.Values.of(context.paths());
    }

    private String id() {
        return Long.toString(context.journal().beganMs());
    }
}
