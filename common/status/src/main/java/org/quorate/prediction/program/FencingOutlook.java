package org.quorate.prediction.program;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.votes.Voters;

/** The nodes that nothing would fence, by cluster.conf, the watchdogs that are not armed, and fenced's checks. */
record FencingOutlook(Observation seen, List<String> unarmed) {
    /** The present victims, and those of the lost nodes that the remaining ones could not fence. */
    List<Prediction.Unfenced> unfenced(List<String> lost, Voters remaining) {
        var victims = seen.epoch().victims().stream()
                .map(victim -> new Prediction.Unfenced(victim.name().name(), Remark.STILL_VICTIM.text()));
        return Stream.concat(victims, lost.stream().flatMap(node -> obstacle(node, remaining).stream()
                .map(why -> new Prediction.Unfenced(node, why.text())))).toList();
    }

    /** Why the remaining members could not fence a node. */
    Optional<Remark> obstacle(String node, Voters remaining) {
        boolean armed = WatchdogConfig.of(seen.config()).isPresent() && !unarmed.contains(node);
        var storage = seen.config().node(node).map(NodeConfig::storageMethods).orElse(List.of());
        if (armed && storage.isEmpty() && !remaining.takingOver()) {
            return Optional.empty();
        }
        // The only takeover in which a watchdog counts is the race of a pair.
        boolean resets = armed && (!remaining.takingOver() || seen.config().cman().twoNode());
        var methods = methods(seen.config(), node).filter(FenceMethod::isAutomatic)
                .filter(method -> resets || !storage.contains(method)).toList();
        if (methods.isEmpty()) {
            return Optional.of(storage.isEmpty() ? Remark.NO_METHOD : Remark.LEFT_RUNNING);
        }
        if (methods.stream().allMatch(method -> method.devices().stream().anyMatch(one -> isBroken(node, one)))) {
            return Optional.of(Remark.BROKEN_DEVICE);
        }
        var outside = seen.epoch().members().stream().filter(member -> !member.isIn("fence"))
                .map(member -> member.name().name()).toList();
        return Optional.of(Remark.NO_FENCE_DOMAIN).filter(_ -> outside.containsAll(remaining.members()));
    }

    /** A check says nothing about settings that a draft has changed. */
    private boolean isBroken(String node, FenceDevice device) {
        return seen.findings().stream()
                .filter(one -> one.is(ProblemKind.FENCE_DEVICE_FAILS, ProblemKind.WRONG_PLUG, ProblemKind.NOT_UNFENCED))
                .anyMatch(one -> one.names().equals(List.of(node, device.name())))
                && methods(seen.origin().config(), node).anyMatch(method -> method.devices().contains(device));
    }

    private static Stream<FenceMethod> methods(ClusterConfig config, String node) {
        return config.node(node).stream().flatMap(one -> one.methods().stream());
    }
}
