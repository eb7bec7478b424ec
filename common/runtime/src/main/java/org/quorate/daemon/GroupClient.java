package org.quorate.daemon;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A daemon's link to cmand and, through it, to its group on all nodes. Made for event loops: it waits for no answer and
 * only logs failures, because the end of the connection reaches the daemon as an event of its own.
 *
 * @param client   the connection; for the calls at start and shutdown that do wait
 * @param group    the name of the group
 * @param messages the encoding of the group's messages
 * @param <M>      the group's messages
 */
public record GroupClient<M>(CmanClient client, String group, Messages<M> messages) implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupClient.class);

    /** Joins the group, holding no state. */
    public void join() {
        ask(new CmanRequest.JoinGroup(group, false));
    }

    /** Tells cmand that the daemon lives. After the first time, it must answer each {@link PulseQuestion} so. */
    public void pulse(WatchedDaemon self, Pulse.Waits waits) {
        tell(new Pulse(self, Daemon.isSupervised(), waits).request());
    }

    /** Leaves the group. */
    public void leave() {
        ask(new CmanRequest.LeaveGroup(group));
    }

    /** Sends to all members of the group, this one included; cmand drops it if the epoch is over. */
    public void broadcast(long epoch, M message) {
        broadcastPacked(epoch, messages.pack(message));
    }

    /** The same for one or more packed messages in a row. Several need receivers that call {@link #unpackAll}. */
    public void broadcastPacked(long epoch, byte[] packed) {
        tell(new CmanRequest.Send(group, epoch, 0, packed));
    }

    /** The same, once a quorum has confirmed the epoch; see {@link CmanRequest.SendConfirmed}. */
    public void broadcastConfirmed(long epoch, M message) {
        tell(new CmanRequest.SendConfirmed(group, epoch, messages.pack(message)));
    }

    /** The delivered message; empty if it is for another group or unknown to this version. */
    public Optional<M> unpack(CmanEvent.Delivered delivered) {
        return delivered.group().equals(group) ? unpack(delivered, delivered.payload()) : Optional.empty();
    }

    /** The messages of a delivery that may have several, without those that {@link #unpack} would leave out. */
    public List<M> unpackAll(CmanEvent.Delivered delivered) {
        var all = new ArrayList<M>();
        if (delivered.group().equals(group)) {
            Messages.split(delivered.payload()).forEach(packed -> unpack(delivered, packed).ifPresent(all::add));
        }
        return all;
    }

    private Optional<M> unpack(CmanEvent.Delivered delivered, byte[] packed) {
        try {
            return Optional.of(messages.unpack(packed));
        } catch (MalformedFrameException unknown) {
            LOG.warn("ignoring a message from node {} that this version does not understand: {}", delivered.from(),
                    unknown.getMessage());
            return Optional.empty();
        }
    }

    /** Sends a request; a refusal is logged as a warning. */
    public void ask(CmanRequest request) {
        client.ask(request, done -> LOG.debug("cmand: {}: {}", request, done),
                refused -> LOG.warn("cmand: {}: {}", request, refused.getMessage()));
    }

    /** Sends a request that has no answer. */
    public void tell(CmanRequest request) {
        try {
            client.tell(request);
        } catch (IOException gone) {
            LOG.debug("lost the connection to cmand: {}", gone.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
