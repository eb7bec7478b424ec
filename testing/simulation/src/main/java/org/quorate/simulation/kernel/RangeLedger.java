package org.quorate.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import org.quorate.dlm.range.RangeRequest;

/** The POSIX locks that programs believe they have in one file system. No two may conflict. */
final class RangeLedger {
    private final List<Held> held = new ArrayList<>();

    private record Held(KernelMount mount, RangeRequest lock) {
        boolean conflictsWith(RangeRequest other) {
            return mount.isAlive() && lock.inode() == other.inode() && (lock.exclusive() || other.exclusive())
                    && lock.start() <= other.end() && other.start() <= lock.end();
        }
    }

    /** An owner that had no lock has got one. */
    void granted(KernelMount mount, RangeRequest lock) {
        held.removeIf(one -> !one.mount().isAlive());
        held.stream().filter(one -> one.conflictsWith(lock)).findFirst().ifPresent(one -> {
            throw new AssertionError("two POSIX locks conflict: " + new Held(mount, lock) + " and " + one);
        });
        held.add(new Held(mount, lock));
    }

    void released(KernelMount mount, RangeRequest lock) {
        held.remove(new Held(mount, lock));
    }
}
