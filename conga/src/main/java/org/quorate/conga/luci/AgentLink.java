package org.quorate.conga.luci;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.NodeStatus;

/** Follows the status of one node by long polling its ricci. */
final class AgentLink implements Closeable {
    private static final Duration RETRY = Duration.ofSeconds(1);
    /** Merges the events of a burst into one report. */
    private static final Duration SPACING = Duration.ofMillis(100);
    /** A ricci answers each poll within 2 s. */
    private static final Duration OVERDUE = Duration.ofMillis(2500);
    private static final String FOREIGN = "the machine now belongs to a cluster of another name; import that one";

    private final String cluster;
    private final RicciClient client;
    private final Thread thread;
    private volatile Report report = new Report(NodeStatus.stopped(List.of()), "connecting");
    private volatile long answeredNanos = System.nanoTime();
    /** Whether the machine was last seen in another cluster, which the users of this one must not reach. */
    private volatile boolean foreign;
    /** The status that belongs to the last tag; only the link's thread uses it. */
    private NodeStatus status = NodeStatus.stopped(List.of());

    /** The node's status, or the reason why there is none. */
    record Report(NodeStatus status, String trouble) {
        /** Whether another node has since installed an epoch without this one. */
        boolean isOvertakenBy(Report other) {
            return status.member() && other.status.quorum().epoch() > status.quorum().epoch()
                    && status.view().has(other.status.node()) && !other.status.view().has(status.node());
        }
    }

    AgentLink(String cluster, String node, RicciClient client, Runnable changed) {
        this.cluster = cluster;
        this.client = client;
        thread = Thread.ofVirtual().name("agent-" + node).start(() -> follow(changed));
    }

    RicciClient client() {
        if (foreign) {
            throw ApiException.conflict(FOREIGN);
        }
        return client;
    }

    Report report() {
        return report;
    }

    /**
     * The report, unless the node is silent and another has lost it. The last words of a node without power say that
     * all is well, and would stand until the poll times out.
     */
    Report reportAmong(Collection<AgentLink> links) {
        var last = report;
        boolean gone = System.nanoTime() - answeredNanos > OVERDUE.toNanos()
                && links.stream().map(AgentLink::report).anyMatch(last::isOvertakenBy);
        return gone ? new Report(NodeStatus.stopped(List.of()), "ricci does not answer") : last;
    }

    private void follow(Runnable changed) {
        try (client) {
            String tag = "";
            while (true) {
                var before = report;
                tag = poll(tag);
                if (!report.equals(before) && !Thread.currentThread().isInterrupted()) {
                    changed.run();
                }
                Thread.sleep(tag.isEmpty() ? RETRY : SPACING);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private String poll(String tag) {
        try {
            var answer = client.poll(tag);
            answeredNanos = System.nanoTime();
            answer.changed().forEach(sent -> {
                status = answer.patch() ? status.patchedBy(sent) : sent;
                foreign = status.member() ? !status.cluster().equals(cluster) : foreign;
                report = foreign ? new Report(NodeStatus.stopped(List.of()), FOREIGN) : new Report(status, "");
            });
            return answer.tag();
        } catch (IOException | ApiException failed) {
            report = new Report(NodeStatus.stopped(List.of()), failed.getMessage());
            return "";
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
