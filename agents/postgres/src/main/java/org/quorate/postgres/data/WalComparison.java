package org.quorate.postgres.data;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.data.WalReader.Entry;

/** Finds the fork between the WAL of a copy and the primary's, and the commits of each behind it. */
final class WalComparison {
    /** The primary's commits are only for a message, and come over the network. */
    private static final long MOST_COUNTED_BYTES = 64 << 20;

    private final WalStream own;
    private final WalStream theirs;
    private final WalReader ownReader;
    private final WalReader theirReader;
    private final long theirEnd;
    private final Promotions ownPromotions;
    private final Promotions theirPromotions;

    private enum Match { SAME, DIFFERENT, REMOVED }

    WalComparison(WalStream own, Promotions ownPromotions, WalStream theirs, Promotions theirPromotions,
            long theirEnd) {
        this.own = own;
        this.theirs = theirs;
        this.theirEnd = theirEnd;
        this.ownPromotions = ownPromotions;
        this.theirPromotions = theirPromotions;
        ownReader = new WalReader(own);
        theirReader = new WalReader(theirs);
    }

    /**
     * @param ownEnd  where the copy's WAL ends, by the headers of its pages
     * @param reached how far its data files have come at least
     */
    Comparison compare(long ownEnd, long reached, Confirmations notes, Optional<Comparison.Order> order)
            throws IOException {
        long named = Math.min(own.timelines.forkFrom(theirs.timelines), Math.max(ownEnd, theirEnd));
        long fork = fork(named, ownEnd, notes);
        var tails = tails(fork, reached);
        var commits = Commits.NONE;
        long counted = fork;
        long limit = fork == named && tails.stream().allMatch(tail -> tail.isUnconfirmed(notes)) ? fork
                : Math.min(theirEnd, fork + MOST_COUNTED_BYTES);
        for (var entry = fork < limit ? theirReader.at(fork) : Optional.<Entry>empty(); entry.isPresent();
                entry = counted < limit ? theirReader.after(entry.get()) : Optional.empty()) {
            commits = commits.and(entry.get().commits());
            counted = entry.get().end();
        }
        return new Comparison(fork, fork < named || own.timelines.sharesOnlyNumberWith(theirs.timelines), tails,
                commits, counted >= theirEnd, order);
    }

    /** Two promotions at one position give two histories the same names, so the bytes before the fork count too. */
    private long fork(long named, long ownEnd, Confirmations notes) throws IOException {
        long before = Math.min(named, ownEnd + own.segmentBytes);
        // Only a commit has a time. Other records can be the same in two histories.
        var commit = ownReader.last(before, entry -> entry.commit().isPresent() && entry.end() <= named);
        var match = commit.isPresent() ? match(commit.get()) : Match.SAME;
        if (match == Match.DIFFERENT) {
            return endOfShared(commit.orElseThrow());
        }
        var last = ownReader.last(before, entry -> entry.end() <= named);
        var lastMatch = last.isPresent() ? match(last.get()) : Match.REMOVED;
        if (lastMatch == Match.DIFFERENT) {
            return endOfShared(last.orElseThrow());
        }
        if (commit.isPresent() && match == Match.SAME) {
            return named;
        }
        int timeline = own.timelines.last();
        boolean bothWrote = timeline == theirs.timelines.last() && notes.positions().containsKey(timeline);
        long fork = match == Match.REMOVED && bothWrote ? Math.min(named, own.timelines.startOf(timeline)) : named;
        return forkByPromotions(fork, last.map(Entry::start).orElse(Math.min(fork, ownEnd) - 1),
                lastMatch == Match.SAME);
    }

    /**
     * Without a commit that both have, a timeline is shared only if one promotion has begun it in both. One of which
     * neither has a trace is older than the cluster's notes, like the first.
     *
     * @param lastOwn   a position in the copy's last record before the fork
     * @param endsAlike whether the primary has that record too, which makes up for a missing note
     */
    private long forkByPromotions(long fork, long lastOwn, boolean endsAlike) throws IOException {
        int timeline = own.timelines.at(lastOwn);
        long start = own.timelines.startOf(timeline);
        var ofOwn = ownPromotions.of(timeline, own);
        var ofTheirs = theirPromotions.of(timeline, theirs);
        return start == 0 || ofOwn.equals(ofTheirs) || endsAlike && (ofOwn.isEmpty() || ofTheirs.isEmpty()) ? fork
                : forkByPromotions(Math.min(fork, start), start - 1, false);
    }

    private Match match(Entry entry) throws IOException {
        if (entry.end() > theirEnd) {
            return Match.DIFFERENT;
        }
        if (theirReader.at(entry.start()).equals(Optional.of(entry))) {
            return Match.SAME;
        }
        return theirs.page(entry.start() - entry.start() % theirs.pageBytes).isEmpty() ? Match.REMOVED
                : Match.DIFFERENT;
    }

    /** The end of the last commit that both are seen to have. Without one, they may differ in the whole timeline. */
    private long endOfShared(Entry differing) throws IOException {
        long start = own.timelines.startOf(own.timelines.at(differing.start()));
        long shared = start;
        long low = own.oldest();
        long high = differing.start();
        while (low < high) {
            long middle = (low + high) / 2;
            var commit = ownReader.first(middle, high, entry -> entry.commit().isPresent());
            var match = commit.isPresent() ? match(commit.get()) : Match.DIFFERENT;
            if (match == Match.DIFFERENT) {
                high = middle;
            } else {
                low = commit.orElseThrow().end();
                shared = match == Match.SAME ? low : shared;
            }
        }
        return shared == start && start > 0 ? forkByPromotions(start, start - 1, false) : shared;
    }

    private List<Comparison.Tail> tails(long fork, long reached) throws IOException {
        var tails = new TreeMap<Integer, Comparison.Tail>();
        long end = fork;
        var entry = ownReader.at(fork);
        while (true) {
            if (entry.isEmpty()) {
                entry = ownReader.search(end, Long.MAX_VALUE);
                if (entry.isPresent() || reached > end) {
                    int timeline = own.timelines.at(end);
                    tails.merge(timeline, new Comparison.Tail(timeline, Commits.NONE, end + 1, false),
                            Comparison.Tail::and);
                }
                if (entry.isEmpty()) {
                    return List.copyOf(tails.values());
                }
            }
            end = entry.get().end();
            if (entry.get().commit().isPresent()) {
                int timeline = own.timelines.at(entry.get().start());
                tails.merge(timeline, new Comparison.Tail(timeline, entry.get().commits(), end, true),
                        Comparison.Tail::and);
            }
            entry = ownReader.after(entry.get());
        }
    }
}
