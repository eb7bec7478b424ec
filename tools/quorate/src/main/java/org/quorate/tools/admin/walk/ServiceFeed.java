package org.quorate.tools.admin.walk;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.config.NodeConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.health.ClusterStatus;
import org.quorate.proof.Provable;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.walk.Journal;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** Feeds an {@link OutageWatch} with the events of this node's rgmanager. */
final class ServiceFeed implements FrameClient.Listener<RgEvent> {
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);

    private final ActiveConfig active;
    private final Provable provable;
    private final OutageWatch watch;
    /** The services of which an event has come. That is newer than any status. */
    private final Set<String> heard = ConcurrentHashMap.newKeySet();

    private ServiceFeed(ActiveConfig active, OutageWatch watch) {
        this.active = active;
        this.watch = watch;
        provable = new Provable(active.config());
    }

    /** Feeds the watch until the result is closed. */
    static Closeable start(ActiveConfig active, Journal journal, OutageWatch watch) throws IOException {
        var before = active.status();
        var wanted = before.services().stream().filter(one -> !one.isRecordedAs(ServiceState.DISABLED))
                .map(ClusterStatus.Service::name).toList();
        before.nodes().stream().filter(node -> !node.member())
                .forEach(node -> watch.lacksRecordOf(node.name(), wanted));
        var feed = new ServiceFeed(active, watch);
        var client = FrameClient.local(active.paths().socket("rgmanager"), RgProtocol.LOCAL,
                Hello.of(ActiveConfig.PROGRAM), feed);
        try {
            client.call(new RgRequest.Subscribe(), ANSWER_LIMIT);
            new RecordedOutages(journal).read(active.paths());
            feed.catchUp(journal, active.status());
            return client;
        } catch (IOException | RefusedException failed) {
            client.close();
            throw new IOException(failed.getMessage(), failed);
        }
    }

    @Override
    public synchronized void told(RgEvent event) {
        var record = ((RgEvent.ServiceChanged) event).record();
        if (hasOwner(record.name().text())) {
            heard.add(record.name().text());
            watch.changed(record.name().text(), active.config().node(record.owner()).map(NodeConfig::name)
                    .filter(_ -> record.is(ServiceState.STARTED, ServiceState.MIGRATING)).orElse(""),
                    System.currentTimeMillis());
        }
    }

    /** What the record of events lacks is known only by the time of the last change, in whole seconds. */
    private synchronized void catchUp(Journal journal, ClusterStatus status) {
        for (var service : status.services()) {
            if (heard.contains(service.name()) || !hasOwner(service.name())) {
                continue;
            }
            if (!status.knows(service)) {
                journal.down(service.name(), service.owner(), System.currentTimeMillis());
            } else if (service.isRecordedAs(ServiceState.STARTED) || service.isRecordedAs(ServiceState.MIGRATING)) {
                watch.changed(service.name(), service.owner(), service.sinceMs());
            } else if (service.sinceMs() > journal.beganMs() && !service.isRecordedAs(ServiceState.DISABLED)) {
                journal.down(service.name(), service.lastOwner(), service.sinceMs());
            }
        }
    }

    private boolean hasOwner(String service) {
        return provable.service(service).filter(ServiceSettings::hasOwner).isPresent();
    }
}
