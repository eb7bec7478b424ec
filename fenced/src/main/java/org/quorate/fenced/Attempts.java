package org.quorate.fenced;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.Reason;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;

/** The progress of this node's attempts to fence, for display only. Any thread may use it. */
final class Attempts {
    /** By victim; only for those that this node sees to. */
    private final Map<String, FenceReply.Attempt> byVictim = new TreeMap<>();
    private final Supplier<ClusterConfig> config;

    Attempts(Supplier<ClusterConfig> config) {
        this.config = config;
    }

    synchronized void follow(FenceEffect effect) {
        switch (effect) {
            // The status names its own remedy, and shows this step for minutes.
            case FenceEffect.Waiting(var victim, var delay, var why)
                    when why == Reason.ABSENT_ON || why == Reason.ABSENT_UNKNOWN ->
                    step(victim, (why == Reason.ABSENT_ON ? "it has power" : "it may have power")
                            + ", so its fencing waits about " + Math.ceilDiv(delay.toSeconds(), 30) * 30 + " s in all");
            case FenceEffect.Waiting waiting -> step(waiting.victim(), effect.line());
            case FenceEffect.Helpless(var victim) -> step(victim, "cluster.conf has no fence method for it");
            case FenceEffect.LeftRunning(var victim) -> byVictim.put(victim.name(),
                    new FenceReply.Attempt(victim.name(), "", "its fence methods only cut off its storage"));
            case FenceEffect.ReportCutOff cut -> step(cut.victim(), "its storage is cut off, but it may still run"
                    + (cut.awaited() ? " until its watchdog has reset it" : ""));
            case FenceEffect.RunMethod run ->
                    step(run.victim(), "attempt " + run.round() + " runs method " + run.level() + devicesOf(run));
            case FenceEffect.AllFailed all -> step(all.victim(),
                    "attempt " + all.round() + " failed; the next follows after " + all.next().toSeconds() + " s");
            case FenceEffect.MethodFailed failed -> byVictim.put(failed.victim().name(),
                    new FenceReply.Attempt(failed.victim().name(), "attempt " + failed.round(), effect.line()));
            // The other node's word is the one to show, unless this one has an error to add.
            case FenceEffect.Deferred deferred -> byVictim.computeIfPresent(deferred.victim().name(), (name, own) ->
                    own.failure().isEmpty() ? null : new FenceReply.Attempt(name, effect.line(), own.failure()));
            case FenceEffect.ReportFenced done -> byVictim.remove(done.victim().name());
            default -> { /* says nothing about an attempt of this node */ }
        }
    }

    private String devicesOf(FenceEffect.RunMethod run) {
        var names = config.get().node(run.victim().name()).stream()
                .flatMap(node -> node.methods().stream().skip(run.level() - 1).limit(1))
                .flatMap(method -> method.devices().stream()).map(FenceDevice::name).distinct().toList();
        return names.isEmpty() ? "" : " (" + String.join(", ", names) + ")";
    }

    private void step(NodeName victim, String step) {
        byVictim.compute(victim.name(),
                (name, before) -> new FenceReply.Attempt(name, step, before == null ? "" : before.failure()));
    }

    /** The node's failure is settled, by whichever node. */
    synchronized void forget(NodeName node) {
        byVictim.remove(node.name());
    }

    synchronized void install(Epoch epoch) {
        byVictim.keySet().retainAll(epoch.victims().stream().map(victim -> victim.name().name()).toList());
    }

    synchronized List<FenceReply.Attempt> all() {
        return List.copyOf(byVictim.values());
    }
}
