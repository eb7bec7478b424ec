package org.quorate.postgres.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.step.Step;

/**
 * Hands the archiving from one primary to the next. The primary stores how far the archive has come, a slot keeps the
 * later WAL on every node, and the next primary gives that WAL to its own archiver.
 */
final class Archiving {
    /** In {@link Attribute#ARCHIVER}, behind the timeline, until the archiver has ended and a position follows. */
    private static final String BUSY = " busy";
    /** How long the other nodes are asked for a segment, and an old primary's archiver is waited for. */
    private static final Duration SEARCH = Duration.ofSeconds(60);
    private static final Duration BEFORE_FAILING = Duration.ofSeconds(5);
    private static final Duration BEFORE_HUNG = Duration.ofSeconds(60);

    /** For how long the hand-over has waited for the same thing. */
    private final Stall handover = new Stall();
    /** For how long the same file has been the oldest that waits. */
    private final Stall queue = new Stall();

    /** For a check of the primary. */
    void tend(Round round, Upkeep upkeep, WalFiles wal) {
        var stored = round.view().archive();
        long current = wal.floor(round.server().session().orElseThrow().flushed());
        if (upkeep.archiver().mode() != Archiver.Mode.ON) {
            store(round, ArchiveRecord.NONE);
        } else if (!isOfThisDatabase(stored, round, wal)) {
            long first = wal.ready().stream().filter(WalFiles::isSegment)
                    .mapToLong(name -> WalFiles.segmentStart(name, wal.segmentBytes())).min().orElse(current);
            store(round, new ArchiveRecord(round.record().system(), wal.timeline(), first, wal.timeline() - 1, 0, 0));
        } else if (stored.timeline() != wal.timeline()) {
            takeOver(round, wal, stored);
        } else {
            handover.reset();
            round.put(Attribute.ARCHIVER, wal.timeline() + BUSY);
            advance(round, upkeep, wal, Math.min(current, wal.firstUndone(stored.position())));
        }
    }

    private static boolean isOfThisDatabase(ArchiveRecord stored, Round round, WalFiles wal) {
        return stored.system().equals(round.record().system())
                && (stored.timeline() == wal.timeline() || wal.forks().containsKey(stored.timeline()));
    }

    private void takeOver(Round round, WalFiles wal, ArchiveRecord stored) {
        var view = round.view();
        var others = view.online().stream().filter(node -> !node.equals(round.self()) && view.state(node).hasCopy())
                .toList();
        boolean busy = others.stream()
                .anyMatch(node -> view.value(node, Attribute.ARCHIVER).equals(stored.timeline() + BUSY));
        var reported = view.online().stream().map(node -> view.value(node, Attribute.ARCHIVER))
                .filter(text -> text.matches(stored.timeline() + " [0-9]{1,18}"))
                .mapToLong(text -> Long.parseLong(text.split(" ", 2)[1])).filter(position -> position > 0).max();
        long from = Math.min(Math.max(stored.position(), reported.orElse(0)),
                wal.floor(wal.forks().get(stored.timeline())));
        var owed = new TreeSet<String>();
        long first = wal.ownStart();
        while (first > from && wal.files().containsKey(wal.nameAt(first - wal.segmentBytes()))) {
            first -= wal.segmentBytes();
            owed.add(wal.nameAt(first));
        }
        if ((busy || first > from) && !handover.exceeds(SEARCH, first + wal.timeline(), round.now)) {
            if (!busy) {
                round.then(new Step.FetchWal(wal.nameAt(first - wal.segmentBytes()), first, others, round.record()));
            }
            return;
        }
        IntStream.range(stored.history() + 1, wal.timeline()).mapToObj(WalFiles::historyName)
                .filter(wal.files()::containsKey).forEach(owed::add);
        // These have waited since an earlier time as the primary, or were copied by a rewind.
        mark(round, wal.ready().stream().filter(name -> wal.isInherited(name) && !owed.contains(name)
                && !name.endsWith(".partial")).toList(), WalFiles.State.DONE);
        mark(round, List.copyOf(owed), WalFiles.State.READY);
        if (!owed.isEmpty()) {
            round.say("archiving what the last primary has left, from " + owed.getFirst() + " on");
        }
        store(round, new ArchiveRecord(stored.system(), wal.timeline(), first, stored.history(),
                first > from ? first : Math.min(stored.gap(), wal.ownStart()),
                reported.isPresent() ? stored.doubt() : wal.ownStart()));
    }

    private static void advance(Round round, Upkeep upkeep, WalFiles wal, long position) {
        var stored = round.view().archive();
        var archiver = upkeep.archiver();
        String refused = archiver.failsAt();
        // The last primary may have archived it in its last seconds, and many commands refuse a file twice.
        boolean repeated = wal.files().get(refused) == WalFiles.State.READY && wal.isInherited(refused);
        String restore = upkeep.files().getOrDefault("restore_command", "");
        var next = new ArchiveRecord(stored.system(), wal.timeline(), position,
                wal.ready().stream().anyMatch(name -> name.endsWith(".history")) ? stored.history() : wal.timeline(),
                wal.backupAt() >= stored.gap() ? 0 : stored.gap(), stored.doubt());
        store(round, next);
        // Nothing later is archived while the archiver fails at this file, and the primary's disk would fill up.
        var aside = new Step.PutAside(refused, WalFiles.isSegment(refused) ? next.withGap(wal.ownStart()) : next);
        if (repeated && !restore.isEmpty()) {
            round.then(new Step.CompareWithArchive(aside, restore));
        } else if (repeated && mayBeArchived(archiver, wal, stored.doubt())) {
            round.then(aside);
        }
    }

    /** The archive has worked since the promotion, and has taken no older segment, which would have come first. */
    private static boolean mayBeArchived(Archiver archiver, WalFiles wal, long doubt) {
        String refused = archiver.failsAt();
        String last = archiver.lastArchived();
        return wal.files().get(WalFiles.historyName(wal.timeline())) == WalFiles.State.DONE
                && (!WalFiles.isSegment(refused) || WalFiles.segmentStart(refused, wal.segmentBytes()) < doubt
                        && !(WalFiles.isSegment(last) && wal.isInherited(last)));
    }

    /**
     * Lets the next primary know exactly where to go on, once this one has stopped. After a crash, the position is 0.
     */
    static void report(Round round) {
        round.facts.wal().filter(wal -> round.server().is(Server.Phase.ABSENT)
                && round.view().value(round.self(), Attribute.ARCHIVER).equals(wal.timeline() + BUSY)).ifPresent(wal ->
                round.put(Attribute.ARCHIVER, wal.timeline() + " "
                        + (round.data().control().state() == Control.State.SHUT_DOWN
                        ? wal.firstUndone(round.view().archive().position()) : 0)));
    }

    /** What keeps a restore from reaching the latest commits. */
    Stream<String> troubles(Round round, Archiver archiver, WalFiles wal) {
        var ready = archiver.mode() == Archiver.Mode.OFF ? List.<String>of() : wal.ready();
        var waited = queue.at(ready.stream().findFirst().hashCode() + (long) wal.timeline(), round.now);
        boolean fails = ready.contains(archiver.failsAt());
        var troubles = new ArrayList<String>();
        if (!ready.isEmpty() && waited.compareTo(fails ? BEFORE_FAILING : BEFORE_HUNG) >= 0) {
            troubles.add("the archiver " + (fails ? "fails at " + archiver.failsAt()
                    : "is stuck at " + ready.getFirst())
                    + "; see " + round.options.log());
        }
        if (round.view().archive().gap() > 0) {
            troubles.add("the archive may lack WAL before " + wal.nameAt(round.view().archive().gap())
                    + "; take a new backup of the primary");
        }
        return troubles.stream();
    }

    private static void mark(Round round, List<String> names, WalFiles.State state) {
        if (!names.isEmpty()) {
            round.then(new Step.MarkWal(names, state));
        }
    }

    private static void store(Round round, ArchiveRecord next) {
        if (!next.equals(round.view().archive())) {
            round.then(new Step.StoreArchive(next));
        }
    }
}
