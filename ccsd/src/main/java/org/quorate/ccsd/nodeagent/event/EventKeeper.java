package org.quorate.ccsd.nodeagent.event;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.StandardWatchEventKinds;
import java.time.Duration;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.event.store.EventFiles;
import org.quorate.event.store.EventSpool;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the spool, and has its events stored and copied. Without events it does nothing. */
public final class EventKeeper implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(EventKeeper.class);
    /** How often the spool is read if the kernel cannot watch it. */
    private static final Duration UNWATCHED = Duration.ofSeconds(2);

    private final EventSpool spool;
    private final EventRelay relay;
    private final EventScribe scribe;
    private final Thread watcher = Thread.ofVirtual().name("watch-events").unstarted(this::watch);

    public EventKeeper(Paths paths, EventNodes nodes, Peers peers) {
        spool = new EventSpool(paths);
        relay = new EventRelay(nodes, peers, spool);
        scribe = new EventScribe(nodes.self(), spool, new EventFiles(paths), relay::send);
    }

    /** Begins with the events that have waited for a ccsd. */
    public void start() {
        watcher.start();
    }

    /** Keeps the copies that another node has sent. */
    public void keep(String sender, CcsPeerRequest.KeepEvents copies) {
        relay.keep(sender, copies);
    }

    private void watch() {
        try {
            while (true) {
                watchUntilRemoved();
                Thread.sleep(UNWATCHED);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchUntilRemoved() throws InterruptedException {
        try (var service = spool.folder().getFileSystem().newWatchService()) {
            spool.create();
            var key = spool.folder().register(service, StandardWatchEventKinds.ENTRY_CREATE);
            do {
                key.pollEvents();
                scribe.look();
            } while (key.reset() && service.take().isValid());
        } catch (IOException failed) {
            LOG.debug("cannot watch {}: {}", spool.folder(), failed.getMessage());
            scribe.look();
        }
    }

    @Override
    public void close() {
        watcher.interrupt();
        scribe.close();
        spool.removeIfEmpty();
    }
}
