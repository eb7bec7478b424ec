package org.quorate.ccsd.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.quorate.ccsd.core.CcsdEvent;
import org.quorate.ccsd.core.Distribution;
import org.quorate.ccsd.core.GroupMessage;
import org.quorate.daemon.GroupClient;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.RecordNumber;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.system.Paths;
import org.quorate.wire.Messages;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps ccsd a member of its group as long as cmand runs. ccsd is started before cmand and outlives it, so the link is
 * made again whenever cmand is there.
 */
public final class CmanLink implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CmanLink.class);
    private static final Duration RETRY = Duration.ofMillis(250);

    private static final Messages<GroupMessage> MESSAGES = new Messages<GroupMessage>()
            .with(1, GroupMessage.Announce.class)
            .with(2, GroupMessage.Commit.class)
            .with(3, GroupMessage.Drop.class)
            .with(4, GroupMessage.Begin.class);

    private final Paths paths;
    private final IntSupplier configuredNodes;
    private final Consumer<CcsdEvent> eventQueue;
    private final Executor coreThread;
    private final Thread thread;
    private volatile GroupClient<GroupMessage> client;
    /** What cmand has told of the next epoch's voting record; 0 for nothing. */
    private final AtomicLong record = new AtomicLong();

    public CmanLink(Paths paths, IntSupplier configuredNodes, Consumer<CcsdEvent> eventQueue, Executor coreThread) {
        this.paths = paths;
        this.configuredNodes = configuredNodes;
        this.eventQueue = eventQueue;
        this.coreThread = coreThread;
        this.thread = Thread.ofVirtual().name("cman-link").unstarted(this::keep);
    }

    /** Begins to look for cmand. */
    public CmanLink start() {
        thread.start();
        return this;
    }

    /** Sends to all members of the group, in the epoch given. */
    public void broadcast(long epoch, GroupMessage message) {
        var now = client;
        if (now != null) {
            now.broadcast(epoch, message);
        }
    }

    private void keep() {
        try {
            while (true) {
                try {
                    takePart();
                } catch (IOException notThere) {
                    LOG.debug("cmand does not answer: {}", notThere.getMessage());
                }
                Thread.sleep(RETRY);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Joins, and returns once cmand is gone; what it has told until then is void, however little that was. */
    private void takePart() throws IOException, InterruptedException {
        var ended = new LinkedBlockingQueue<String>();
        var connected = CmanClient.connect(paths, "ccsd", this::hear, ended::add);
        // Known before the first epoch is told, which is answered with a message at once.
        client = new GroupClient<>(connected, Distribution.GROUP, MESSAGES);
        try {
            pulse();
            connected.subscribe(false);
            connected.joinGroup(Distribution.GROUP, false);
            LOG.info("connected to cmand");
        } catch (IOException | RefusedException failed) {
            LOG.debug("cannot join the group: {}", failed.getMessage());
            connected.close();
        }
        String why = ended.take();
        client = null;
        LOG.info("lost cmand: {}", why);
        eventQueue.accept(new CcsdEvent.CmanLost());
    }

    private void pulse() {
        var link = client;
        coreThread.execute(() -> link.pulse(WatchedDaemon.CCSD, Pulse.Waits.NONE));
    }

    private void hear(CmanEvent event) {
        PulseQuestion.in(event).ifPresent(_ -> pulse());
        switch (event) {
            case CmanEvent.EpochInstalled(var epoch) ->
                eventQueue.accept(new CcsdEvent.EpochInstalled(epoch, configuredNodes.getAsInt(), record.getAndSet(0)));
            case CmanEvent.Delivered told when told.group().equals(RecordNumber.GROUP) ->
                record.set(RecordNumber.in(told));
            case CmanEvent.Delivered delivered -> Optional.ofNullable(client).flatMap(link -> link.unpack(delivered))
                    .ifPresent(message -> eventQueue.accept(new CcsdEvent.Told(delivered.from(), message)));
            case CmanEvent.NodeFenced fenced ->
                eventQueue.accept(new CcsdEvent.NodeFenced(fenced.node(), fenced.through()));
            case CmanEvent.ShutdownAsked _, CmanEvent.ConfigurationActive _ -> { }
        }
    }

    @Override
    public void close() throws IOException {
        thread.interrupt();
        var now = client;
        if (now != null) {
            now.close();
        }
    }
}
