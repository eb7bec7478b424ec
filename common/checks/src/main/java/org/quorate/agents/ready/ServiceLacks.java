package org.quorate.agents.ready;

import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.system.Paths;

/**
 * Tests afresh what this node lacks for some services, for rgmanager's placement. Every test gets an answer in time: a
 * part that hangs or fails has found nothing.
 */
public final class ServiceLacks {
    private final Paths paths;
    private final String node;
    private final AgentReadiness agents;
    private final Part files = new Part("files");
    private final Part answers = new Part("agents");

    /** One half of a test. No other begins while it runs, so a hung file system costs one thread. */
    private static final class Part {
        private final String name;
        private Future<Inspection> latest = CompletableFuture.completedFuture(Inspection.NONE);

        Part(String name) {
            this.name = name;
        }

        synchronized Future<Inspection> begin(Callable<Inspection> work) {
            if (!latest.isDone()) {
                return CompletableFuture.completedFuture(Inspection.NONE);
            }
            var task = new FutureTask<>(work);
            // A virtual thread would hang together with its carrier.
            Thread.ofPlatform().daemon().name("readiness-" + name).start(task);
            latest = task;
            return task;
        }
    }

    /** For the node with this name in cluster.conf. */
    public ServiceLacks(Paths paths, String node, AgentReadiness agents) {
        this.paths = paths;
        this.node = node;
        this.agents = agents;
    }

    /** A line for each service for which something is lacking. */
    public CcsReply.Lacks test(ClusterConfig config, CcsRequest.LacksQuery query) {
        var limit = Duration.ofMillis(query.limitMillis());
        long deadline = System.nanoTime() + limit.toNanos();
        var named = Set.copyOf(query.services());
        var ofFiles = files.begin(() -> Inspection.of(config, node, paths, MissingPrograms.of(paths),
                service -> query.survey() || named.contains(service)));
        // The last second is for the report of the agents that have answered.
        var ofAgents = answers.begin(() ->
                agents.ofServices(config.root(), named, query.survey(), limit.minusSeconds(1)).found());
        var found = result(ofFiles, deadline).and(result(ofAgents, deadline));
        var lacks = new TreeMap<String, String>();
        found.lacks().forEach(one -> lacks.putIfAbsent(one.service(), "it has no " + one.what()));
        found.obstacles().forEach(one -> lacks.putIfAbsent(one.service(), one.why()));
        return new CcsReply.Lacks(lacks);
    }

    private static Inspection result(Future<Inspection> part, long deadlineNanos) {
        try {
            return part.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return Inspection.NONE;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Inspection.NONE;
        }
    }
}
