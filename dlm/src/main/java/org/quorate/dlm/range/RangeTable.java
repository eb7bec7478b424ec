package org.quorate.dlm.range;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Held ranges by file and owner, split and merged as POSIX says. Conflicts between owners are not its subject. */
final class RangeTable {
    private static final Comparator<OwnedRange> ORDER = Comparator.comparingLong(OwnedRange::inode)
            .thenComparing(OwnedRange::node).thenComparingLong(OwnedRange::owner).thenComparingLong(OwnedRange::start);

    /** The ranges of one owner in one file never overlap, and touch each other only if their modes differ. */
    private final NavigableSet<OwnedRange> ranges = new TreeSet<>(ORDER);

    /** The effect that a lock or an unlock would have on the table as it is now. */
    record Change(List<OwnedRange> removed, List<OwnedRange> added) {
        int growth() {
            return added.size() - removed.size();
        }
    }

    Change toLock(OwnedRange wanted) {
        var change = new Change(new ArrayList<>(), new ArrayList<>());
        long start = wanted.start();
        long end = wanted.end();
        for (var old : touching(wanted)) {
            if (old.exclusive() == wanted.exclusive()) {
                change.removed().add(old);
                start = Math.min(start, old.start());
                end = Math.max(end, old.end());
            } else {
                cut(old, wanted, change);
            }
        }
        change.added().add(wanted.between(start, end));
        return change;
    }

    Change toUnlock(OwnedRange unwanted) {
        var change = new Change(new ArrayList<>(), new ArrayList<>());
        touching(unwanted).forEach(old -> cut(old, unwanted, change));
        return change;
    }

    void apply(Change change) {
        change.removed().forEach(ranges::remove);
        ranges.addAll(change.added());
    }

    int size() {
        return ranges.size();
    }

    List<OwnedRange> all() {
        return List.copyOf(ranges);
    }

    private static void cut(OwnedRange old, OwnedRange hole, Change change) {
        if (!old.overlaps(hole)) {
            return;
        }
        change.removed().add(old);
        if (old.start() < hole.start()) {
            change.added().add(old.between(old.start(), hole.start() - 1));
        }
        if (old.end() > hole.end()) {
            change.added().add(old.between(hole.end() + 1, old.end()));
        }
    }

    /** The owner's ranges that overlap this one or lie next to it. One is subtracted, since adding could overflow. */
    private List<OwnedRange> touching(OwnedRange range) {
        var found = new ArrayList<OwnedRange>();
        var before = ranges.lower(range);
        if (before != null && before.isSiblingOf(range) && before.end() >= range.start() - 1) {
            found.add(before);
        }
        for (var next : ranges.tailSet(range, true)) {
            if (!next.isSiblingOf(range) || next.start() - 1 > range.end()) {
                break;
            }
            found.add(next);
        }
        return found;
    }
}
