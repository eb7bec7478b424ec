package org.quorate.rgmanager.notice;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkAddresses;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.NodeId;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.state.ServicesEffect.Notify;
import org.quorate.rgmanager.core.trigger.EventTrigger.Subject;
import org.quorate.rgmanager.core.trigger.Recipient;
import org.quorate.rgmanager.core.trigger.Recipients;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls cmand for the state of the links, but only while there is a second link and somebody to notify. */
public final class LinkWatch implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkWatch.class);
    private static final Duration POLL = Duration.ofSeconds(2);

    private final CmanClient cman;
    private final Notifier notifier;
    private final LinkNotices notices;
    private volatile List<Recipient> recipients = List.of();
    private Optional<Thread> thread = Optional.empty();
    private volatile boolean closed;

    /** Does nothing before {@link #use}. */
    public LinkWatch(int self, CmanClient cman, Notifier notifier) {
        this.cman = cman;
        this.notifier = notifier;
        notices = new LinkNotices(self);
    }

    /** Follows a configuration. A link is neither a node nor a service, so only recipients without a class count. */
    public synchronized void use(ClusterConfig cluster) {
        recipients = !LinkAddresses.areConfigured(cluster.nodes()) ? List.of()
                : Recipients.read(cluster).all().stream().filter(one -> one.subject() instanceof Subject.Any).toList();
        if (!recipients.isEmpty() && thread.isEmpty()) {
            thread = Optional.of(Thread.ofVirtual().name("links").start(this::watch));
        }
    }

    private void watch() {
        try {
            while (!closed) {
                var wanted = recipients;
                if (!wanted.isEmpty()) {
                    poll(wanted);
                }
                Thread.sleep(POLL);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll(List<Recipient> wanted) {
        try {
            var status = cman.status();
            var news = notices.news(cman.nodes(), node -> status.present().member(new NodeId(node))
                    .filter(member -> member.isIn(ManagerMembers.GROUP)).isPresent());
            for (var variables : news) {
                variables.put("cluster_name", status.clusterName());
                variables.put("event_time", Long.toString(Instant.now().getEpochSecond()));
                notifier.tell(new Notify(wanted, variables));
            }
        } catch (IOException | RefusedException gone) {
            LOG.debug("cannot ask cmand for the links: {}", gone.getMessage());
        }
    }

    /** Without an interrupt, which would close the connection to cmand if the thread were just writing. */
    @Override
    public void close() {
        closed = true;
    }
}
