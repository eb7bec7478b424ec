package org.quorate.fencing;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;

/**
 * Status queries about several nodes, for a person who waits. A dead device costs its timeout only once.
 *
 * <p>Different addresses are asked side by side. One address is asked about one node at a time, because many devices
 * allow only one session.
 */
public final class DeviceQueries {
    /** A query that fails after so long has met silence. A refused password or an unknown plug fails much sooner. */
    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final int AT_ONCE = 8;

    private final AgentCatalogue catalogue;
    private final Duration silence;

    /** A question to a device about the node with this name. */
    public record Query(String node, FenceDevice device) {
        private Object address() {
            return device.address().map(Object.class::cast).orElse(this);
        }
    }

    /** Uses the agents of this catalogue. */
    public DeviceQueries(AgentCatalogue catalogue) {
        this(catalogue, SILENCE);
    }

    DeviceQueries(AgentCatalogue catalogue, Duration silence) {
        this.catalogue = catalogue;
        this.silence = silence;
    }

    /** The answers, in the order of the queries. */
    public SequencedMap<Query, Answer> ask(List<Query> queries) throws InterruptedException {
        var answers = new ConcurrentHashMap<Query, Answer>();
        var byAddress = queries.stream().distinct().collect(Collectors.groupingBy(Query::address)).values();
        try (var threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().name("status-", 0).factory())) {
            for (var asked : threads.invokeAll(byAddress.stream()
                    .<Callable<Map<Query, Answer>>>map(alike -> () -> askInTurn(alike)).toList())) {
                answers.putAll(asked.get());
            }
        } catch (ExecutionException defect) {
            throw new IllegalStateException(defect.getCause());
        }
        var ordered = new LinkedHashMap<Query, Answer>();
        queries.forEach(query -> ordered.put(query, answers.get(query)));
        return ordered;
    }

    private Map<Query, Answer> askInTurn(List<Query> queries) throws InterruptedException {
        var answers = new LinkedHashMap<Query, Answer>();
        Optional<Answer> silent = Optional.empty();
        for (var query : queries) {
            if (silent.isPresent()) {
                answers.put(query, new Answer(query.device(), State.UNKNOWN, silent.get().ordersWithin(),
                        silent.get().why()));
                continue;
            }
            long began = System.nanoTime();
            var answer = new StatusCheck(catalogue, query.node()).ask(query.device());
            answers.put(query, answer);
            if (answer.state() == State.UNKNOWN && System.nanoTime() - began >= silence.toNanos()) {
                silent = Optional.of(answer);
            }
        }
        return answers;
    }
}
