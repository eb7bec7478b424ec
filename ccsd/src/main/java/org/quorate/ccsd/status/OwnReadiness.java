package org.quorate.ccsd.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.api.ccs.NodeReadiness;
import org.quorate.api.fence.FenceProtocol;
import org.quorate.api.fence.FenceReply;
import org.quorate.api.fence.FenceRequest;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.config.ClusterConfig;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;

/** This node's readiness, from its files, its fenced and its rgmanager. Any thread may ask. */
final class OwnReadiness {
    private final Paths paths;
    private final String node;
    private final MissingPrograms programs;
    /** The latest. No other begins while it runs, so a hung file system costs one thread. */
    private Future<Inspection> inspection = CompletableFuture.completedFuture(Inspection.NONE);

    OwnReadiness(Paths paths, String node) {
        this.paths = paths;
        this.node = node;
        programs = MissingPrograms.of(paths);
    }

    NodeReadiness within(Duration limit, ClusterConfig config) {
        var round = new TimedRound(limit);
        var files = inspect(config);
        var fenced = round.start(() -> ask("fenced", FenceProtocol.LOCAL, new FenceRequest.FailuresQuery()));
        var rgmanager = round.start(() -> ask("rgmanager", RgProtocol.LOCAL, new RgRequest.ManagersQuery()));
        var inspected = round.result(files);
        var found = inspected.orElse(Inspection.NONE);
        var failures = round.result(fenced).map(FenceReply.Failures.class::cast).orElse(FenceReply.Failures.NONE);
        var overdue = round.result(rgmanager).map(reply -> ((RgReply.Managers) reply).overdue()).orElse(List.of());
        var hung = Stream.of(fenced.cancel(true) ? "fenced" : "", rgmanager.cancel(true) ? "rgmanager" : "")
                .filter(name -> !name.isEmpty()).toList();
        String unchecked = inspected.isPresent() ? "" : files.state() == Future.State.FAILED
                ? "its boot settings or mounts cannot be read"
                : "its files were not read in time; a mount or an agent may hang";
        var checks = Stream.concat(failures.checks().stream(), found.fencing().stream()).toList();
        return new NodeReadiness(node, unchecked, Version.NUMBER, "", found.lacks(), found.atBoot(),
                new FenceReply.Failures(checks, failures.attempts(), failures.faults()), overdue, hung);
    }

    private synchronized Future<Inspection> inspect(ClusterConfig config) {
        if (inspection.isDone()) {
            var task = new FutureTask<>(() -> Inspection.of(config, node, paths, programs));
            // A virtual thread would hang together with its carrier.
            Thread.ofPlatform().daemon().name("inspect").start(task);
            inspection = task;
        }
        return inspection;
    }

    private <Q, R, E> R ask(String daemon, Protocol<Q, R, E> protocol, Q request)
            throws IOException, RefusedException {
        try (var client = FrameClient.local(paths.socket(daemon), protocol, Hello.of("ccsd"),
                FrameClient.Listener.none(), StatusQueries.LONGEST)) {
            return client.call(request, StatusQueries.LONGEST);
        }
    }
}
