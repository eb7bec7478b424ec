package org.quorate.postgres.core;

import static org.quorate.postgres.core.fact.Upkeep.Retention.HARMLESS_BYTES;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.step.Step;

/**
 * Keeps the WAL within its room, which is what pg_wal takes now and what is free beside it. A slot that holds a quarter
 * of that is reported, one of the cluster's is given up at half, and PostgreSQL invalidates any other at two thirds.
 */
record Room(Round round, Inventory inventory, Inventory.Part disk, Upkeep.Retention retention) {
    /** A disk of ordinary size is short of room with less. */
    private static final long LITTLE_BYTES = 4L << 30;
    /** The room is published with so many significant bits, so that the attribute changes seldom. */
    private static final int PUBLISHED_BITS = 4;

    /** Present in a check of a server that answers. */
    static Optional<Room> of(Round round) {
        var inventory = round.facts.inventory();
        return round.upkeep().flatMap(Upkeep::retention).flatMap(retention -> inventory.wal()
                .filter(disk -> disk.totalBytes() > 0).map(disk -> new Room(round, inventory, disk, retention)));
    }

    /** Whether the disk of pg_wal has no room for a segment. Dropping a slot helps a full disk, not a stalled one. */
    static boolean isUsedUp(Round round) {
        return of(round).filter(room -> room.disk.freeBytes() < room.retention.segmentBytes()).isPresent();
    }

    private long ownBytes() {
        return disk.freeBytes() + retention.walBytes();
    }

    /** The replicas copy a primary's slots, and remove WAL only after its checkpoints, so their room counts too. */
    private long leastBytes() {
        var view = round.view();
        return LongStream.concat(LongStream.of(ownBytes()), view.online().stream()
                .filter(node -> round.isRecordsPrimary() && !node.equals(round.self()))
                .map(node -> view.value(node, Attribute.ROOM)).filter(text -> text.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)).min().orElseThrow();
    }

    /** Whether one of the cluster's own slots must go. */
    boolean isOutgrownBy(Upkeep.Slot slot) {
        return holdsMore(slot, leastBytes() / 2);
    }

    /** The WAL since the last checkpoint is kept without any slot. */
    private boolean holdsMore(Upkeep.Slot slot, long bytes) {
        return inventory.heldBytes(slot) > Math.max(bytes, HARMLESS_BYTES)
                && slot.restart() < round.data().control().redo();
    }

    /** Lets the bound follow the room. Only a checkpoint removes WAL, so one is begun if that cannot wait. */
    void tend() {
        int dropped = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(ownBytes()) - PUBLISHED_BITS);
        round.put(Attribute.ROOM, Long.toString(ownBytes() >> dropped << dropped));
        long bound = Upkeep.Retention.boundFor(ownBytes());
        // Each change is a reload.
        boolean changes = Math.abs(bound - retention.boundBytes()) > bound / 16;
        if (changes) {
            round.then(new Step.BoundSlots(bound));
        }
        long written = inventory.walEnd() - round.data().control().redo();
        long beyond = (changes ? bound : retention.boundBytes()) + retention.segmentBytes();
        boolean exceeded = retention.boundApplies() && (changes || written >= retention.segmentBytes())
                && slots().anyMatch(slot -> holdsMore(slot, beyond));
        boolean due = exceeded || round.steps().stream().anyMatch(Step.GiveUpSlot.class::isInstance)
                || written > Math.max(leastBytes() / 4, HARMLESS_BYTES);
        if (due && round.server().checkpoints() != Server.Checkpoints.RUNNING
                && round.steps().stream().noneMatch(Step.Checkpoint.class::isInstance)) {
            // Members takes the end of any request for the end of two checkpoints.
            round.then(new Step.Checkpoint(2));
        }
    }

    private Stream<Upkeep.Slot> slots() {
        return inventory.slots().orElse(List.of()).stream();
    }

    /** The first disk that is short of room, and the slot that holds the most WAL if that matters. */
    Optional<Trouble> trouble() {
        var cramped = Stream.concat(Stream.of(disk), inventory.parts().stream()).filter(Room::isShort).findFirst();
        // A replica keeps a slot for the running primary too, and nobody can do anything about that one.
        var holder = slots().filter(slot -> !slot.name().equals(Slots.nameOf(round.record().primary())))
                .max(Comparator.comparingLong(inventory::heldBytes)).filter(slot ->
                        inventory.heldBytes(slot) > Math.max(isShort(disk) ? 0 : ownBytes() / 4, HARMLESS_BYTES));
        return cramped.or(() -> holder.map(_ -> disk)).map(part -> Trouble.plain(part.path() + " has "
                + Primary.size(part.freeBytes()) + " of " + Primary.size(part.totalBytes()) + " free"
                + holder.map(slot -> ", and the slot " + slot.name() + " holds "
                        + Primary.size(inventory.heldBytes(slot)) + " of WAL; " + remedy(slot))
                        .orElse("; make room there")));
    }

    private String remedy(Upkeep.Slot slot) {
        if (!Slots.isOwn(slot)) {
            return "let its consumer catch up, or drop it";
        }
        return round.view().nodes().stream().filter(node -> Slots.nameOf(node).equals(slot.name())).findFirst()
                .map(node -> "bring " + node + " back soon, or it will need a clone").orElse("repair the archiver");
    }

    /** A fifth of a small disk, and a fiftieth of a very large one. */
    private static boolean isShort(Inventory.Part part) {
        return part.freeBytes() < Math.clamp(LITTLE_BYTES, part.totalBytes() / 50, part.totalBytes() / 5);
    }
}
