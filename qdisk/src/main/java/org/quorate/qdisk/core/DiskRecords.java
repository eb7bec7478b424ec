package org.quorate.qdisk.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/**
 * The voting records on the disk: the text in this node's block, and what a master reports of all blocks.
 *
 * <p>A report must never lack a text that a master has reported as stored, unless it is blank. So it is blank while a
 * block is unreadable or marked as lost, until a text has been stored in spite of that. A term is the time for which
 * this node is master without a break; no other node completes a store during it.
 */
final class DiskRecords {
    /** The copies of an area that a read shows when nothing is damaged. */
    private static final int COPIES = 2;

    private final NodeId self;
    /** The newest version read of each area. This node's own is the inherited one, or the last in both copies. */
    private final SortedMap<NodeId, Version> known = new TreeMap<>();
    /** The blocks that this term has not read yet; emptied when it has stored a text. */
    private NodeSet unread = NodeSet.ALL;
    /** The area that every cycle writes. */
    private RecordArea own = RecordArea.EMPTY;
    /** Whether a read has shown {@code own} in both copies. Until then, writing another could tear the only one. */
    private boolean mirrored;
    /** Whether {@code own} was made in this term. */
    private boolean ownIsOfTerm;
    /** The text that cmand wants stored; empty for none. */
    private String request = "";
    /** {@code request} as it is stored; empty if it does not fit. */
    private Optional<PackedText> packed = Optional.of(PackedText.EMPTY);
    /** The result of the term's latest uncontested cycle; empty before the first. */
    private Optional<Report> report = Optional.empty();

    private record Version(RecordArea area, String text) {}

    /** The texts of all blocks, or none if the disk counts as blank because of the {@code damaged} ones. */
    private record Report(List<String> texts, NodeSet damaged) {}

    DiskRecords(NodeId self) {
        this.self = self;
    }

    void request(String text, List<QdiskEffect> effects) {
        if (text.equals(request)) {
            return;
        }
        request = text;
        packed = PackedText.of(text);
        if (packed.isEmpty()) {
            effects.add(new QdiskEffect.Warn("The voting records (" + text.length() + " characters) do not fit on the"
                    + " quorum disk, so it cannot store them; use shorter node names"));
        }
    }

    /** Takes over the area of this node's previous qdiskd, or marks it as lost under this name. */
    void inherit(SortedMap<NodeId, List<RecordArea>> areas, long loss, List<QdiskEffect> effects) {
        if (!learn(self, areas)) {
            known.put(self, new Version(RecordArea.lost(loss), ""));
            effects.add(new QdiskEffect.Warn("The voting records in this node's block are unreadable; the quorum disk"
                    + " counts as blank until its master has stored them again"));
        }
        own = known.get(self).area();
    }

    /** Takes the areas that a cycle has read after it wrote {@link #own}. */
    void observe(SortedMap<NodeId, List<RecordArea>> areas) {
        var read = new ArrayList<>(List.of(self));
        for (var node : areas.keySet()) {
            if (!node.equals(self) && learn(node, areas)) {
                read.add(node);
            }
        }
        unread = unread.without(NodeSet.of(read));
        if (!mirrored && Collections.frequency(areas.getOrDefault(self, List.of()), own) == COPIES) {
            mirrored = learn(self, areas);
        }
        if (mirrored && ownIsOfTerm) {
            unread = NodeSet.EMPTY;
        }
    }

    /** Keeps a block's area unless a newer one is known, and returns whether it was readable. */
    private boolean learn(NodeId node, SortedMap<NodeId, List<RecordArea>> areas) {
        var copies = areas.getOrDefault(node, List.of());
        if (copies.isEmpty()) {
            return false;
        }
        var read = Collections.max(copies, Comparator.comparingLong(RecordArea::sequence));
        var before = known.get(node);
        if (before != null && (read.equals(before.area()) || read.precedes(before.area()))) {
            return true;
        }
        var text = read.text().unpack();
        text.ifPresent(readable -> known.put(node, new Version(read, readable)));
        return text.isPresent();
    }

    /** Renews the report, after a master's cycle that read no other claim. */
    void renewReport(List<QdiskEffect> effects) {
        var damaged = new ArrayList<>(unread.ids());
        known.forEach((node, version) -> {
            if (version.area().isLost() && !isSuperseded(version.area().loss())) {
                damaged.add(node);
            }
        });
        var texts = known.values().stream().map(Version::text).filter(text -> !text.isEmpty()).toList();
        var next = new Report(damaged.isEmpty() ? texts : List.of(), NodeSet.of(damaged));
        // Blocks that release 0.2.0 left behind count as lost too. That is no news on a disk that has never had a text.
        boolean matters = !unread.isEmpty() || !damaged.isEmpty() && !texts.isEmpty();
        if (matters && report.filter(last -> last.damaged().equals(next.damaged())).isEmpty()) {
            effects.add(new QdiskEffect.Warn("The blocks of nodes " + next.damaged() + " may have lost voting records;"
                    + " the quorum disk counts as blank until this node has stored them again"));
        }
        report = Optional.of(next);
    }

    private boolean isSuperseded(long loss) {
        return known.values().stream().anyMatch(version -> version.area().supersedes().contains(loss));
    }

    private List<Long> lossesOfPeers() {
        return known.entrySet().stream().filter(entry -> !entry.getKey().equals(self))
                .map(entry -> entry.getValue().area()).filter(RecordArea::isLost).map(RecordArea::loss).toList();
    }

    /** As master, makes the requested text this node's own if that is due and safe, and returns whether it did. */
    boolean adoptRequest() {
        if (request.isEmpty() || packed.isEmpty() || !mirrored) {
            return false;
        }
        var losses = lossesOfPeers();
        if (ownIsOfTerm && own.text().equals(packed.get()) && own.supersedes().containsAll(losses)) {
            return false;
        }
        own = new RecordArea(own.loss(), own.sequence() + 1, losses, packed.get());
        mirrored = false;
        ownIsOfTerm = true;
        return true;
    }

    /** Forgets what holds only while no other node can store. */
    void endTerm() {
        ownIsOfTerm = false;
        report = Optional.empty();
        unread = NodeSet.ALL;
    }

    RecordArea own() {
        return own;
    }

    /** The texts for a master's lease; empty if the disk cannot store what is requested. */
    Optional<List<String>> reported() {
        return report.filter(_ -> packed.isPresent()).map(Report::texts);
    }
}
