package org.quorate.rgmanager.check;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.agents.ready.AgentReadiness;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.state.ServicesEffect.TestReadiness;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests what this node lacks for some services, by the code that {@code quorate check} uses. Every test gets an answer
 * in time: a part that hangs or fails has found nothing. The caller begins one test at a time.
 */
public final class ReadinessTests {
    private static final Logger LOG = LoggerFactory.getLogger(ReadinessTests.class);
    /** The answer has to reach the members before they give up. */
    private static final Duration LIMIT = Readiness.LIMIT.minusSeconds(2);
    /** The rest is for the report of the agents that have answered. */
    private static final Duration AGENTS_LIMIT = LIMIT.minusSeconds(1);

    private final Paths paths;
    private final String node;
    private final AgentReadiness agents;
    private final Part files = new Part("files");
    private final Part answers = new Part("agents");
    private volatile ClusterConfig cluster;

    /** One half of a test. No other begins while it runs, so a hung file system costs one thread. */
    private static final class Part {
        private final String name;
        private volatile Future<Inspection> latest = CompletableFuture.completedFuture(Inspection.NONE);

        Part(String name) {
            this.name = name;
        }

        Future<Inspection> begin(Callable<Inspection> work) {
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
    public ReadinessTests(Paths paths, String node, ClusterConfig cluster) {
        this.paths = paths;
        this.node = node;
        this.cluster = cluster;
        agents = new AgentReadiness(paths, node);
    }

    /** Later tests go by this cluster.conf. */
    public void use(ClusterConfig next) {
        cluster = next;
    }

    /** Begins a test; {@code then} gets a line for each service for which something is lacking. */
    public void start(TestReadiness test, Consumer<Map<ServiceName, String>> then) {
        var named = test.services().stream().map(ServiceName::text).collect(Collectors.toSet());
        var task = new FutureTask<>(() -> lacks(inspect(named, test.survey())));
        Thread.ofVirtual().name("readiness").start(() -> {
            task.run();
            then.accept(result(task, System.nanoTime()).orElse(Map.of()));
        });
    }

    private Inspection inspect(Set<String> named, boolean survey) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        var by = cluster;
        var ofFiles = files.begin(() -> Inspection.of(by, node, paths, MissingPrograms.of(paths),
                service -> survey || named.contains(service)));
        var ofAgents = answers.begin(() -> agents.ofServices(by.root(), named, survey, AGENTS_LIMIT).found());
        return result(ofFiles, deadline).orElse(Inspection.NONE)
                .and(result(ofAgents, deadline).orElse(Inspection.NONE));
    }

    private static <T> Optional<T> result(Future<T> part, long deadlineNanos) {
        try {
            return Optional.of(part.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException none) {
            LOG.debug("a test of this node's readiness has no result: {}", none.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private static Map<ServiceName, String> lacks(Inspection found) {
        var lacks = new TreeMap<ServiceName, String>();
        found.lacks().forEach(one -> lacks.putIfAbsent(new ServiceName(one.service()), "it has no " + one.what()));
        found.obstacles().forEach(one -> lacks.putIfAbsent(new ServiceName(one.service()), one.why()));
        return lacks;
    }
}
