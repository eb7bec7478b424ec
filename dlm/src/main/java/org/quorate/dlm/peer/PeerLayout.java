package org.quorate.dlm.peer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.core.message.BaseEpoch;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.Region;
import org.quorate.dlm.core.message.StoredValue;
import org.quorate.dlm.core.message.TransactionLock;
import org.quorate.dlm.range.RangeMessage;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;

/** How the messages between dlmds look on the wire: fixed fields, since there are many of them. */
public final class PeerLayout implements Messages.Layout<SequencedMessage> {
    /** What may be said between dlmds: numbered messages one way, what has been received the other. */
    static final Protocol<SequencedMessage, Void, SequencedMessage.Received> PROTOCOL = new Protocol<>(
            new Messages<SequencedMessage>().with(1, SequencedMessage.class, new PeerLayout()),
            new Messages<>(),
            new Messages<SequencedMessage.Received>().with(1, SequencedMessage.Received.class));

    private static final PeerMessage.Kind[] KINDS = PeerMessage.Kind.values();

    @Override
    public byte[] write(SequencedMessage numbered) {
        var out = new FieldWriter();
        out.writeLong(numbered.epoch());
        out.writeLong(numbered.sequence());
        put(out, numbered.message());
        return out.toByteArray();
    }

    private static void put(FieldWriter out, PeerMessage message) {
        switch (message) {
            case PeerMessage.Here m -> {
                out.writeByte(1);
                putBasis(out, m.opened());
                putBasis(out, m.prepared());
                out.writeBoolean(m.holding());
                // Always true. The layout does not change within a protocol version.
                out.writeBoolean(true);
            }
            case PeerMessage.Report m -> {
                out.writeByte(2);
                putAll(out, m.masters(), PeerLayout::putResource);
                putAll(out, m.lost(), PeerLayout::putLost);
                putAll(out, m.locks(), PeerLayout::putHeld);
                putAll(out, m.regions(), PeerLayout::putRegion);
                putAll(out, m.spaces(), PeerLayout::putText);
                out.writeBoolean(m.last());
            }
            case PeerMessage.Ready() -> out.writeByte(3);
            case PeerMessage.Lookup(var resource) -> {
                out.writeByte(4);
                putResource(out, resource);
            }
            case PeerMessage.Master(var resource, var master) -> {
                out.writeByte(5);
                putResource(out, resource);
                out.writeInt(master.number());
            }
            case PeerMessage.Remove(var resource) -> {
                out.writeByte(6);
                putResource(out, resource);
            }
            case PeerMessage.Operate m -> {
                out.writeByte(7);
                putOperate(out, m);
            }
            case PeerMessage.Answer m -> {
                out.writeByte(8);
                putAnswer(out, m);
            }
            case PeerMessage.Blocking(var lock, var mode) -> {
                out.writeByte(9);
                out.writeLong(lock);
                out.writeByte(mode.number());
            }
            case PeerMessage.NotMaster(var lock, var turn) -> {
                out.writeByte(10);
                out.writeLong(lock);
                out.writeInt(turn);
            }
            case PeerMessage.Extension extension -> putExtension(out, extension);
            case PeerMessage.Spaces(var open) -> {
                out.writeByte(11);
                putAll(out, open, PeerLayout::putText);
            }
        }
    }

    private static void putExtension(FieldWriter out, PeerMessage.Extension message) {
        switch (message) {
            case PeerMessage.Purge(var lockspace, var pid) -> {
                out.writeByte(12);
                putText(out, lockspace);
                out.writeInt(pid);
            }
            case PeerMessage.Survey(var lockspace) -> {
                out.writeByte(13);
                putText(out, lockspace);
            }
            case PeerMessage.Surveyed(var locks, var last) -> {
                out.writeByte(14);
                putAll(out, locks, PeerLayout::putTransactionLock);
                out.writeBoolean(last);
            }
            case PeerMessage.Ping() -> out.writeByte(16);
            case PeerMessage.Pong() -> out.writeByte(17);
            case PeerMessage.Range(var lockspace, var range) -> {
                out.writeByte(18);
                putText(out, lockspace);
                out.write(range.toBytes());
            }
            case PeerMessage.Deadlocked(var lock, var turn) -> {
                out.writeByte(15);
                out.writeLong(lock);
                out.writeInt(turn);
            }
        }
    }

    private static void putTransactionLock(FieldWriter out, TransactionLock m) {
        out.writeInt(m.node().number());
        out.writeLong(m.number());
        out.writeInt(m.turn());
        out.writeLong(m.transaction());
        putResource(out, m.resource());
        out.writeByte(m.granted().number());
        out.writeByte(m.requested().number());
        out.writeInt(m.flags().bits());
        out.writeLong(m.ticket());
    }

    private static void putOperate(FieldWriter out, PeerMessage.Operate m) {
        out.writeByte(m.kind().ordinal());
        out.writeLong(m.lock());
        out.writeInt(m.turn());
        putResource(out, m.resource());
        out.writeByte(m.mode().number());
        out.writeInt(m.flags().bits());
        if (m.flags().has(LockFlag.VALBLK)) {
            out.write(m.value().bytes());
        }
    }

    private static void putAnswer(FieldWriter out, PeerMessage.Answer m) {
        out.writeLong(m.lock());
        out.writeInt(m.turn());
        out.writeInt(m.status().number());
        out.writeByte(m.mode().number());
        out.writeByte(m.flags());
        putStored(out, m.value());
        out.writeLong(m.ticket());
    }

    private static void putHeld(FieldWriter out, HeldLock m) {
        out.writeLong(m.number());
        out.writeInt(m.turn());
        putResource(out, m.resource());
        out.writeByte(m.granted().number());
        out.writeByte(m.requested().number());
        out.writeInt(m.flags().bits());
        out.writeByte((m.awaiting() ? 1 : 0) | (m.usesValue() ? 2 : 0) | (m.masterLost() ? 4 : 0));
        putStored(out, m.value());
        out.writeLong(m.ticket());
    }

    private static void putStored(FieldWriter out, StoredValue value) {
        out.writeLong(value.sequence());
        out.writeByte((value.valid() ? 1 : 0) | (value.present() ? 2 : 0));
        if (value.present()) {
            out.write(value.block().bytes());
        }
    }

    private static void putLost(FieldWriter out, PeerMessage.Lost lost) {
        putResource(out, lost.resource());
        putNodes(out, lost.until());
    }

    private static void putRegion(FieldWriter out, Region region) {
        putNodes(out, region.nodes());
        putNodes(out, region.gone());
        putNodes(out, region.until());
    }

    private static void putNodes(FieldWriter out, SortedSet<NodeId> nodes) {
        putAll(out, List.copyOf(nodes), (to, node) -> to.writeInt(node.number()));
    }

    private static void putBasis(FieldWriter out, BaseEpoch basis) {
        out.writeLong(basis.epoch());
        out.writeInt(basis.lowest());
    }

    private static void putResource(FieldWriter out, LockResource resource) {
        putText(out, resource.lockspace());
        putBytes(out, resource.name().getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void putText(FieldWriter out, String text) {
        putBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void putBytes(FieldWriter out, byte[] bytes) {
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static <T> void putAll(FieldWriter out, List<T> items, BiConsumer<FieldWriter, T> item) {
        out.writeInt(items.size());
        for (var one : items) {
            item.accept(out, one);
        }
    }

    @Override
    public SequencedMessage read(byte[] payload) throws MalformedFrameException {
        var in = new FieldReader(payload);
        try {
            return new SequencedMessage(in.readLong(), in.readLong(), message(in));
        } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
            throw new MalformedFrameException("malformed message from another dlmd: " + wrong);
        }
    }

    private static PeerMessage here(FieldReader in) {
        var here = new PeerMessage.Here(basis(in), basis(in), in.readBoolean());
        // The last byte is always 1.
        in.readBoolean();
        return here;
    }

    private static PeerMessage message(FieldReader in) throws MalformedFrameException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case 1 -> here(in);
            case 2 -> new PeerMessage.Report(all(in, PeerLayout::resource), allLost(in),
                    all(in, PeerLayout::held), all(in, PeerLayout::region), all(in, PeerLayout::text),
                    in.readBoolean());
            case 3 -> new PeerMessage.Ready();
            case 4 -> new PeerMessage.Lookup(resource(in));
            case 5 -> new PeerMessage.Master(resource(in), new NodeId(in.readInt()));
            case 6 -> new PeerMessage.Remove(resource(in));
            case 7 -> operate(in);
            case 8 -> new PeerMessage.Answer(in.readLong(), in.readInt(), LockStatus.of(in.readInt()), mode(in),
                    in.readByte(), stored(in), in.readLong());
            case 9 -> new PeerMessage.Blocking(in.readLong(), mode(in));
            case 10 -> new PeerMessage.NotMaster(in.readLong(), in.readInt());
            case 11 -> new PeerMessage.Spaces(all(in, PeerLayout::text));
            case 12 -> new PeerMessage.Purge(text(in), in.readInt());
            case 13 -> new PeerMessage.Survey(text(in));
            case 14 -> new PeerMessage.Surveyed(all(in, PeerLayout::transactionLock), in.readBoolean());
            case 15 -> new PeerMessage.Deadlocked(in.readLong(), in.readInt());
            case 16 -> new PeerMessage.Ping();
            case 17 -> new PeerMessage.Pong();
            case 18 -> new PeerMessage.Range(text(in), RangeMessage.read(in.read(in.available())));
            default -> throw new IllegalArgumentException("unknown kind " + kind);
        };
    }

    private static PeerMessage.Operate operate(FieldReader in) {
        var kind = KINDS[in.readUnsignedByte()];
        long lock = in.readLong();
        int turn = in.readInt();
        var resource = resource(in);
        var mode = mode(in);
        var flags = new LockFlags(in.readInt());
        return new PeerMessage.Operate(kind, lock, turn, resource, mode, flags,
                flags.has(LockFlag.VALBLK) ? block(in) : ValueBlock.ZERO);
    }

    private static TransactionLock transactionLock(FieldReader in) {
        return new TransactionLock(new NodeId(in.readInt()), in.readLong(), in.readInt(), in.readLong(), resource(in),
                mode(in), mode(in), new LockFlags(in.readInt()), in.readLong());
    }

    private static HeldLock held(FieldReader in) {
        long number = in.readLong();
        int turn = in.readInt();
        var resource = resource(in);
        var granted = mode(in);
        var requested = mode(in);
        var flags = new LockFlags(in.readInt());
        int bits = in.readUnsignedByte();
        var value = stored(in);
        return new HeldLock(number, turn, resource, granted, requested, flags, (bits & 1) != 0, value,
                in.readLong(), (bits & 2) != 0, (bits & 4) != 0);
    }

    private static StoredValue stored(FieldReader in) {
        long sequence = in.readLong();
        int bits = in.readUnsignedByte();
        boolean present = (bits & 2) != 0;
        return new StoredValue(sequence, present ? block(in) : ValueBlock.ZERO, (bits & 1) != 0, present);
    }

    private static ValueBlock block(FieldReader in) {
        return new ValueBlock(in.read(ValueBlock.BYTES));
    }

    /** Nearly all wait for the same nodes, and then share one set. */
    private static List<PeerMessage.Lost> allLost(FieldReader in) {
        var sets = new HashMap<List<NodeId>, SortedSet<NodeId>>();
        return all(in, _ -> new PeerMessage.Lost(resource(in),
                sets.computeIfAbsent(nodeList(in), nodes -> new TreeSet<>(nodes))));
    }

    private static Region region(FieldReader in) {
        return new Region(nodes(in), nodes(in), nodes(in));
    }

    private static SortedSet<NodeId> nodes(FieldReader in) {
        return new TreeSet<>(nodeList(in));
    }

    private static List<NodeId> nodeList(FieldReader in) {
        return all(in, from -> new NodeId(from.readInt()));
    }

    private static BaseEpoch basis(FieldReader in) {
        return new BaseEpoch(in.readLong(), in.readInt());
    }

    private static LockMode mode(FieldReader in) {
        return LockMode.of(in.readByte());
    }

    private static LockResource resource(FieldReader in) {
        return new LockResource(DlmProtocol.sharedName(text(in)), in.readText(StandardCharsets.ISO_8859_1));
    }

    private static String text(FieldReader in) {
        return in.readText(StandardCharsets.UTF_8);
    }

    private static <T> List<T> all(FieldReader in, Function<FieldReader, T> item) {
        int count = in.readInt();
        // Each item has a byte at least: a count beyond that is a lie that must not cost memory.
        if (count < 0 || count > in.available()) {
            throw new IllegalArgumentException("invalid list length: " + count);
        }
        var items = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) {
            items.add(item.apply(in));
        }
        return items;
    }
}
