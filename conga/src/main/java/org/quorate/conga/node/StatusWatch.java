package org.quorate.conga.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.conga.http.ApiException;
import org.quorate.health.read.StatusReader;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Risks;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.rgmanager.Decision;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.wire.RefusedException;

/** Reads the status from the daemons, and waits for their events. It does nothing until it is asked. */
public final class StatusWatch implements Closeable {
    /** fenced sends no events, so a poll reads the status this often. */
    private static final Duration STEP = Duration.ofMillis(500);
    private static final int STEPS = 3;
    private static final Duration ANSWER = Duration.ofSeconds(3);

    private final Paths paths;
    private final Tasks tasks;
    private final NodeAgents agents;
    private final Changes changes;
    private final StatusReader reader;
    private final RiskWatch risks;
    private final RecentStatuses answered = new RecentStatuses();
    /** The texts of the last status, and each without secrets. Finding the secrets means reading cluster.conf. */
    private Map<String, String> scrubbed = Map.of();

    StatusWatch(Paths paths, Tasks tasks, NodeAgents agents, Changes changes) {
        this.paths = paths;
        this.tasks = tasks;
        this.agents = agents;
        this.changes = changes;
        reader = new StatusReader(paths, new StatusReader.Options("ricci", ANSWER, Optional.of(changes::signal)));
        risks = new RiskWatch(status -> Risks.of(status, new PredictorProcess(paths, ANSWER)), changes::signal,
                Clock.MONOTONIC);
    }

    /** Returns at once if the status differs from the tagged one, and otherwise at the next event or within 2 s. */
    public NodeStatus.Poll poll(String known, boolean patches) throws IOException, InterruptedException {
        long seen = changes.count();
        var answer = compare(known, patches);
        for (int step = 1; step <= STEPS && answer.changed().isEmpty(); step++) {
            if (changes.await(seen, STEP)) {
                return compare(known, patches);
            }
            // After the last step, the next poll reads it.
            answer = step < STEPS ? compare(known, patches) : answer;
        }
        return answer;
    }

    private synchronized NodeStatus.Poll compare(String known, boolean patches) throws IOException {
        return answered.answer(read(), known, patches);
    }

    /** The status, with the failures that were predicted last. */
    public NodeStatus read() throws IOException {
        return read(false);
    }

    /** The same for a reader that comes seldom, such as Prometheus. It waits for a prediction that is due. */
    public NodeStatus readPredicted() throws IOException {
        CompletableFuture<?> pending;
        synchronized (this) {
            var status = read(true);
            pending = risks.pending();
            if (pending.isDone()) {
                return status;
            }
        }
        pending.completeOnTimeout(null, ANSWER.toMillis(), TimeUnit.MILLISECONDS).join();
        return read(false);
    }

    private synchronized NodeStatus read(boolean eager) throws IOException {
        var recent = tasks.recent();
        var texts = new HashMap<String, String>();
        try {
            var view = reader.read(System.currentTimeMillis(), text -> texts.computeIfAbsent(text, this::scrub));
            scrubbed = texts;
            return NodeStatus.of(risks.judged(view, eager), recent);
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private String scrub(String text) {
        try {
            return text.isEmpty() || scrubbed.containsKey(text) ? scrubbed.getOrDefault(text, "")
                    : agents.scrubber().apply(text);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The nodes with their links; none without cmand. */
    public synchronized List<CmanReply.Node> links() throws IOException {
        return reader.nodes();
    }

    /** Why a service is where it is. */
    public Explanation explain(String service) throws IOException {
        try (var client = RgClient.connect(paths, "ricci")) {
            var why = client.explain(ServiceName.parse(service));
            var scrub = agents.scrubber();
            var decisions = why.decisions().stream().map(one -> new Decision(one.number(), one.when(), one.node(),
                    one.what(), scrub.apply(one.why()), one.restarts())).toList();
            return new Explanation(why.record(), why.ready(), why.locked(), why.policy(), why.nodes(), decisions,
                    scrub.apply(why.waitsFor()), why.resources().stream().map(one ->
                            new Explanation.Resource(one.path(), one.state(), one.health(), scrub.apply(one.answer())))
                            .toList());
        } catch (RefusedException | IllegalArgumentException unknown) {
            throw ApiException.notFound("service " + service);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        reader.close();
    }
}
