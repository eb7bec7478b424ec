package org.quorate.simulation;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.dlm.peer.PeerLayout;
import org.quorate.dlm.peer.SequencedMessage;
import org.quorate.simulation.daemon.PeerEnvelope;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.wire.Cbor;

/** What the daemons of a simulated cluster send, in their real encoding. A multicast counts for each receiver. */
final class Traffic {
    /** The header of a frame. */
    private static final int HEADER = 16;

    private final Site site;
    private final PeerLayout locks = new PeerLayout();
    private final SortedMap<String, Long> bytesByKind = new TreeMap<>();
    private final SortedSet<Long> epochs = new TreeSet<>();
    private long messages;
    /** The latest message, which comes once for each receiver, and its size. */
    private Object last = this;
    private Sized lastSize;

    private record Sized(String kind, int bytes) {}

    /**
     * The cost of an event.
     *
     * @param kilobytesByKind shows in a failure which message has grown
     */
    record Cost(int epochs, long messages, double megabytes, SortedMap<String, Long> kilobytesByKind) {}

    Traffic(Site site) {
        this.site = site;
        site.links().meterBy(this::count);
        site.world().watch(event -> {
            if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && node.number() == 1) {
                epochs.add(epoch.number());
            }
        });
    }

    /** What it costs to do this. The epochs are those of the first node. */
    Cost of(Runnable action) {
        bytesByKind.clear();
        epochs.clear();
        messages = 0;
        action.run();
        var kilobytes = new TreeMap<>(bytesByKind);
        kilobytes.replaceAll((_, bytes) -> bytes / 1000);
        return new Cost(epochs.size(), messages,
                bytesByKind.values().stream().mapToLong(Long::longValue).sum() / 1e6, kilobytes);
    }

    private void count(Object message) {
        if (!message.equals(last)) {
            last = message;
            lastSize = switch (message) {
                case PeerEnvelope envelope -> new Sized("dlm", HEADER
                        + locks.write(new SequencedMessage(envelope.epoch(), 1, envelope.message())).length);
                case CmanMessage.Submit submit -> carrying(submit, submit.group(), submit.payload());
                case CmanMessage.Ordered ordered -> carrying(ordered, ordered.group(), ordered.payload());
                default -> new Sized("cman " + message.getClass().getSimpleName(), size(message));
            };
        }
        messages++;
        bytesByKind.merge(lastSize.kind(), (long) lastSize.bytes(), Long::sum);
    }

    private Sized carrying(CmanMessage envelope, String group, byte[] payload) {
        var content = site.unpack(payload);
        return new Sized(group + " " + content.getClass().getSimpleName(),
                size(envelope) - payload.length + size(content));
    }

    private static int size(Object message) {
        return HEADER + Cbor.write(message).length;
    }
}
