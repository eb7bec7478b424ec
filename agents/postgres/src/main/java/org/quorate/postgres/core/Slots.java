package org.quorate.postgres.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Upkeep.Slot;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;

/**
 * Replication slots. The primary has a physical one for each replica, and publishes all of its slots. Each replica
 * keeps a copy of the physical ones, so that they survive a failover, and drops what the primary no longer has.
 */
final class Slots {
    private static final String PREFIX = "quorate_";
    /** Keeps the WAL that is not archived yet, so that the next primary can archive it. */
    private static final String ARCHIVE = PREFIX + "_archive";
    private static final int LONGEST_STEM = 46;
    /** Positions are published in steps of 16 MiB, so that the attribute changes seldom. */
    private static final int STEP_BITS = 24;
    /** An attribute has at most 1024 characters, with its name. */
    private static final int LONGEST_LIST = 900;
    /** In the list, says that there is a logical slot for PostgreSQL to copy. No slot can have this name. */
    private static final String FAILOVER = "+failover";
    /** In the list, precedes the name of each such slot. */
    private static final String LOGICAL = "@";
    /** In the list, precedes the name of a physical slot that keeps no WAL, because no consumer has used it yet. */
    private static final String UNUSED = "=";
    private static final Pattern ENTRY = Pattern.compile("([a-z0-9_]+):([0-9]{1,11})");

    private Slots() {}

    /** The name of a node's slot; PostgreSQL allows only lower-case letters, digits and underscores. */
    static String nameOf(String node) {
        String stem = node.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        stem = stem.substring(0, Math.min(stem.length(), LONGEST_STEM));
        return PREFIX + stem + (stem.equals(node) ? "" : "_" + Integer.toHexString(node.hashCode()));
    }

    static List<String> namesOf(List<String> nodes) {
        return nodes.stream().map(Slots::nameOf).toList();
    }

    static void tendPrimary(Round round, Upkeep upkeep) {
        var view = round.view();
        var others = hosts(round).stream().filter(node -> !node.equals(round.self())).toList();
        var room = Room.of(round);
        long archived = view.archive().timeline() == round.data().timeline() ? view.archive().position() : 0;
        var forArchive = upkeep.archiver().mode() == Archiver.Mode.ON ? List.of(ARCHIVE) : List.<String>of();
        var kept = new ArrayList<Slot>();
        for (var slot : upkeep.slots()) {
            if (slot.name().startsWith(PREFIX) && !slot.active()
                    && (slot.lost() || !namesOf(others).contains(slot.name()) && !forArchive.contains(slot.name()))) {
                round.then(new Step.DropSlot(slot.name()));
            } else if (isOwn(slot) && room.filter(one -> one.isOutgrownBy(slot)).isPresent()
                    // The archiver keeps that WAL here anyway, and each replica decides about its own copy.
                    && !(slot.name().equals(ARCHIVE) && archived > 0)) {
                giveUp(round, slot);
            } else {
                kept.add(slot);
            }
        }
        room.ifPresent(Room::tend);
        round.put(Attribute.SLOTS, list(round, kept));
        remember(round, kept.stream().map(Slot::name));
        kept.stream().filter(slot -> slot.name().equals(ARCHIVE) && slot.restart() < archived)
                .forEach(_ -> round.then(new Step.AdvanceSlot(ARCHIVE, archived)));
        Stream.concat(others.stream().filter(node -> view.state(node).equals(NodeState.REPLICA)).map(Slots::nameOf),
                        forArchive.stream())
                .filter(name -> kept.stream().noneMatch(slot -> slot.name().equals(name)))
                .forEach(name -> round.then(new Step.CreateSlot(name, true)));
    }

    /** The nodes that may run an instance. While the service has all of its instances, a spare node may not. */
    private static List<String> hosts(Round round) {
        var allowed = round.view().nodes().stream()
                .filter(node -> round.call.allowed().isEmpty() || round.call.allowed().contains(node)).toList();
        var running = allowed.stream().filter(node -> !round.view().state(node).equals(NodeState.ABSENT)).toList();
        return running.size() >= round.call.instances() ? running : allowed;
    }

    private static void giveUp(Round round, Slot slot) {
        round.then(new Step.GiveUpSlot(slot.name())).warn("gave up the slot " + slot.name() + ", because its "
                + Primary.size(round.facts.inventory().heldBytes(slot)) + " of WAL were about to fill a disk");
    }

    /** It begins with a slot for the primary itself, whose rewind will need the WAL since its last checkpoint. */
    private static String list(Round round, List<Slot> slots) {
        var text = new StringBuilder(nameOf(round.self()) + ":" + (round.data().control().redo() >> STEP_BITS));
        if (slots.stream().anyMatch(Slots::isCopied)) {
            text.append(' ').append(FAILOVER);
        }
        var physical = slots.stream()
                .filter(slot -> slot.kind() == Upkeep.Kind.PHYSICAL && slot.restart() > 0 && !slot.lost())
                .sorted(Comparator.comparing(slot -> !slot.name().startsWith(PREFIX)))
                .map(slot -> " " + slot.name() + ":" + (slot.restart() >> STEP_BITS));
        var logical = slots.stream().filter(slot -> isCopied(slot) && !slot.lost())
                .map(slot -> " " + LOGICAL + slot.name());
        var unused = slots.stream().filter(slot -> isUnused(slot) && !isOwn(slot))
                .map(slot -> " " + UNUSED + slot.name());
        Stream.of(physical, logical, unused).flatMap(entries -> entries)
                .forEach(entry -> text.append(text.length() + entry.length() <= LONGEST_LIST ? entry : ""));
        return text.toString();
    }

    /** Whether the cluster has made a slot for itself. */
    static boolean isOwn(Slot slot) {
        return slot.name().startsWith(PREFIX);
    }

    /** Those of a primary's slots that its replicas are to copy. */
    static List<Slot> offered(Round round, List<Slot> slots) {
        String list = list(round, slots) + " ";
        return slots.stream().filter(slot -> isCopied(slot) || list.contains(" " + slot.name() + ":")
                || list.contains(" " + UNUSED + slot.name() + " ")).toList();
    }

    private static boolean isUnused(Slot slot) {
        return slot.kind() == Upkeep.Kind.PHYSICAL && slot.restart() == 0 && !slot.lost();
    }

    /** Whether a replica's slot stands for an unused one of the primary. A consumer may have used it here. */
    static boolean isCopyOfUnused(Round round, Slot slot) {
        return slot.kind() == Upkeep.Kind.PHYSICAL && !slot.lost() && namesAfter(UNUSED, round).contains(slot.name());
    }

    private static boolean isCopied(Slot slot) {
        return slot.kind() == Upkeep.Kind.FAILOVER || slot.kind() == Upkeep.Kind.SYNCED;
    }

    /** The slots of these members, if a logical consumer could otherwise get a change that a failover loses. */
    static List<String> awaited(Round round, List<String> members) {
        var slots = round.upkeep().map(Upkeep::slots).orElse(List.of());
        return slots.stream().noneMatch(Slots::isCopied) ? List.of() : slots.stream().filter(Slot::active)
                .map(Slot::name).filter(namesOf(members)::contains).toList();
    }

    /** How a replica connects to the primary. */
    static Wiring.Upstream upstream(Round round) {
        var record = round.record();
        String slot = published(round).containsKey(nameOf(round.self())) ? nameOf(round.self()) : "";
        // Only the synchronization can drop a copy whose original is gone.
        boolean hasCopies = round.upkeep().map(upkeep -> upkeep.slots().stream()
                        .anyMatch(one -> one.kind() == Upkeep.Kind.SYNCED))
                .orElse(round.server().wiring().upstream().filter(Wiring.Upstream::syncsSlots).isPresent());
        return new Wiring.Upstream(record.primary(), record.port(), true, slot,
                !slot.isEmpty() && (hasCopies || words(round).contains(FAILOVER)));
    }

    /** A logical slot of the primary that this replica's promotion would lose. */
    static Optional<String> uncopied(Round round) {
        return round.upkeep().flatMap(upkeep -> namesAfter(LOGICAL, round).stream()
                .filter(name -> upkeep.slots().stream().noneMatch(slot ->
                        slot.name().equals(name) && slot.kind() == Upkeep.Kind.SYNCED && !slot.lost())).findFirst());
    }

    /** A slot that somebody has created on the replica itself is left alone. */
    static void tendReplica(Round round, Upkeep upkeep) {
        var room = Room.of(round);
        var outgrown = upkeep.slots().stream()
                .filter(slot -> isOwn(slot) && room.filter(one -> one.isOutgrownBy(slot)).isPresent()).toList();
        outgrown.forEach(slot -> giveUp(round, slot));
        room.ifPresent(Room::tend);
        var wanted = published(round);
        if (wanted.isEmpty() || !outgrown.isEmpty()) {
            return;
        }
        wanted.remove(nameOf(round.self()));
        var missing = new TreeSet<>(wanted.keySet());
        missing.addAll(namesAfter(UNUSED, round));
        var known = new TreeSet<>(wanted.keySet());
        long replayed = WalEnd.replayed(round);
        for (var slot : upkeep.slots()) {
            boolean copy = slot.kind() == Upkeep.Kind.PHYSICAL && wanted.containsKey(slot.name());
            missing.remove(slot.name());
            if (!copy && !round.data().slots().contains(slot.name())) {
                continue;
            }
            known.add(slot.name());
            if (slot.active() || slot.kind() == Upkeep.Kind.SYNCED || isCopyOfUnused(round, slot)) {
                continue;
            }
            if (!copy || slot.lost() || slot.restart() == 0) {
                round.then(new Step.DropSlot(slot.name()));
            } else if (slot.restart() < Math.min(wanted.get(slot.name()), replayed)) {
                round.then(new Step.AdvanceSlot(slot.name(), Math.min(wanted.get(slot.name()), replayed)));
            }
        }
        known.addAll(missing);
        remember(round, known.stream());
        missing.forEach(name -> round.then(new Step.CreateSlot(name, wanted.containsKey(name))));
    }

    private static void remember(Round round, Stream<String> names) {
        var sorted = names.sorted().toList();
        if (!sorted.equals(round.data().slots())) {
            round.then(new Step.RememberSlots(sorted));
        }
    }

    private static List<String> words(Round round) {
        return List.of(round.view().value(round.record().primary(), Attribute.SLOTS).split(" "));
    }

    private static List<String> namesAfter(String sign, Round round) {
        return words(round).stream().filter(word -> word.startsWith(sign)).map(word -> word.substring(sign.length()))
                .toList();
    }

    private static SortedMap<String, Long> published(Round round) {
        var positions = new TreeMap<String, Long>();
        words(round).stream().map(ENTRY::matcher).filter(Matcher::matches)
                .forEach(entry -> positions.put(entry.group(1), Long.parseLong(entry.group(2)) << STEP_BITS));
        return positions;
    }
}
