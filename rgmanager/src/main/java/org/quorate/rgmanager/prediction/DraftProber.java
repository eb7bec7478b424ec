package org.quorate.rgmanager.prediction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.rgmanager.agent.ResourceAgentProcess;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.probe.AddedResources;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Probes on this machine what a draft adds, with the calls that rgmanager would make after the update. */
record DraftProber(String node, Path agentFolder) {
    List<DraftProbe> probe(AddedResources added) throws IOException, InterruptedException {
        var found = new ArrayList<DraftProbe>();
        try (var threads = Executors.newFixedThreadPool(Math.max(1, added.next().slots().limit()))) {
            for (var result : threads.invokeAll(added.on(node)
                    .<Callable<Optional<DraftProbe>>>map(use -> () -> probe(use)).toList())) {
                result.get().ifPresent(found::add);
            }
        } catch (ExecutionException failed) {
            throw new IOException("a probe has failed: " + failed.getCause(), failed);
        }
        return found;
    }

    private Optional<DraftProbe> probe(TreeNode use) throws InterruptedException {
        var call = TraversalStep.RunAgent.search(use);
        if (call.isEmpty()) {
            return Optional.empty();
        }
        var identity = new AtomicReference<>(Identity.UNKNOWN);
        int code = exitCode(call.get().asProbe().identifying(), line -> Identity.ofLine(line).ifPresent(identity::set));
        return Optional.of(new DraftProbe(node, use.path(), code, identity.get().text())).filter(_ ->
                code == DraftProbe.TIMED_OUT || !AddedResources.isInactive(use, code) || identity.get().isKnown());
    }

    private int exitCode(TraversalStep.RunAgent call, Consumer<String> output) throws InterruptedException {
        try {
            var process = ResourceAgentProcess.start(agentFolder, call, ProcessBuilder.Redirect.PIPE);
            process.logOutput(output);
            return process.await(call.timeout()).orElse(DraftProbe.TIMED_OUT);
        } catch (IOException unusable) {
            return ResourceAgentProcess.NOT_INSTALLED;
        }
    }
}
