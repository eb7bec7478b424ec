package org.quorate.dlm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;

/**
 * The locking rules for one resource, written naively from the documented tables. It shares no code with dlmd, and
 * uses libdlm's plain numbers for modes.
 */
public final class LockModel {
    private static final int NONE = -1;
    private static final List<String> COMPATIBLE = List.of("yyyyyy", "yyyyy-", "yyy---", "yy-y--", "yy----", "y-----");
    /** What a grant does with the value block, by old mode (first row: none) and new mode. */
    private static final List<String> VALUE =
            List.of("RRRRRR", "RRRRRR", "-RRRRR", "--RRRR", "---RRR", "WWWWWR", "WWWWWW");

    private final Map<Integer, Entry> locks = new TreeMap<>();
    private final List<Entry> converting = new ArrayList<>();
    private final List<Entry> waiting = new ArrayList<>();
    private final List<DlmReply.Completed> results = new ArrayList<>();
    private Optional<ValueBlock> value = Optional.empty();
    private boolean valid = true;

    private static final class Entry {
        int id;
        int held = NONE;
        int wanted;
        int result;
        LockFlags flags;
        ValueBlock offered;
    }

    public static boolean compatible(int one, int other) {
        return one == NONE || other == NONE || COMPATIBLE.get(one).charAt(other) == 'y';
    }

    public int held(int id) {
        return locks.containsKey(id) ? locks.get(id).held : NONE;
    }

    public boolean waits(int id) {
        return converting.contains(locks.get(id)) || waiting.contains(locks.get(id));
    }

    /** Whether a lock at rest excludes what another waits for. */
    public boolean blocks(int id) {
        return !waits(id) && locks.values().stream()
                .anyMatch(other -> waits(other.id) && !compatible(held(id), other.wanted));
    }

    /** The operations that have ended since the last call. */
    public List<DlmReply.Completed> takeResults() {
        var taken = List.copyOf(results);
        results.clear();
        return taken;
    }

    /** Requests a lock, or converts it. */
    public void ask(int id, int mode, LockFlags flags, ValueBlock offered) {
        var lock = locks.computeIfAbsent(id, _ -> new Entry());
        lock.id = id;
        lock.wanted = mode;
        lock.flags = flags;
        lock.offered = offered;
        lock.result = 0;
        if (!tryGrant(lock)) {
            refuseOrQueue(lock);
        }
        grantQueued();
    }

    private void refuseOrQueue(Entry lock) {
        boolean first = lock.flags.has(LockFlag.HEADQUE);
        boolean deadlock = converting.stream().anyMatch(other -> !compatible(lock.held, other.wanted)
                && (!first || !compatible(other.held, lock.wanted)));
        if (lock.flags.has(LockFlag.NOQUEUE)) {
            end(lock, LockStatus.EAGAIN, Optional.empty());
            return;
        }
        if (deadlock && lock.flags.has(LockFlag.CONVDEADLK)) {
            lock.held = 0;
            lock.result |= DlmReply.Completed.DEMOTED;
            grantConversions();
            if (tryGrant(lock)) {
                return;
            }
        } else if (deadlock && !lock.flags.has(LockFlag.NODLCKWT)) {
            end(lock, LockStatus.EDEADLK, Optional.empty());
            return;
        }
        var queue = lock.held == NONE ? waiting : converting;
        queue.add(first ? 0 : queue.size(), lock);
    }

    public void cancel(int id) {
        end(locks.get(id), LockStatus.ECANCEL, Optional.empty());
        grantQueued();
    }

    public void unlock(int id, LockFlags flags, ValueBlock offered) {
        var lock = locks.get(id);
        if (VALUE.get(lock.held + 1).charAt(0) == 'W') {
            write(flags, offered);
        }
        lock.held = NONE;
        lock.result = 0;
        end(lock, LockStatus.EUNLOCK, Optional.empty());
        grantQueued();
    }

    private void grantQueued() {
        grantConversions();
        List.copyOf(waiting).forEach(this::tryGrant);
    }

    private void grantConversions() {
        if (List.copyOf(converting).stream().anyMatch(this::tryGrant)) {
            grantConversions();
        }
    }

    private boolean tryGrant(Entry lock) {
        int alternative = lock.flags.has(LockFlag.ALTPR) ? 3 : lock.flags.has(LockFlag.ALTCW) ? 2 : lock.wanted;
        int mode = mayHave(lock, lock.wanted) ? lock.wanted : alternative;
        if (!mayHave(lock, mode)) {
            return false;
        }
        char direction = VALUE.get(lock.held + 1).charAt(mode);
        if (direction == 'W') {
            write(lock.flags, lock.offered);
        }
        lock.held = mode;
        lock.result |= mode == lock.wanted ? 0 : DlmReply.Completed.ALTMODE;
        lock.result |= valid ? 0 : DlmReply.Completed.VALNOTVALID;
        end(lock, LockStatus.GRANTED, value.filter(_ -> direction == 'R' && lock.flags.has(LockFlag.VALBLK)));
        return true;
    }

    private boolean mayHave(Entry lock, int mode) {
        if (locks.values().stream().anyMatch(other -> other != lock && !compatible(other.held, mode))) {
            return false;
        }
        boolean overtakes = lock.flags.hasAny(LockFlag.EXPEDITE, LockFlag.NOORDER)
                || lock.held != NONE && !waits(lock.id) && !lock.flags.has(LockFlag.QUECVT);
        var line = Stream.concat(converting.stream(), lock.held == NONE ? waiting.stream() : Stream.empty());
        return overtakes || line.findFirst().orElse(lock) == lock;
    }

    private void write(LockFlags flags, ValueBlock offered) {
        if (flags.has(LockFlag.IVVALBLK)) {
            valid = false;
        } else if (flags.has(LockFlag.VALBLK)) {
            valid = true;
            value = Optional.of(offered);
        }
    }

    private void end(Entry lock, LockStatus status, Optional<ValueBlock> read) {
        converting.remove(lock);
        waiting.remove(lock);
        results.add(new DlmReply.Completed(lock.id, status, LockMode.of(lock.held), lock.result, read));
        if (lock.held == NONE) {
            locks.remove(lock.id);
        }
        if (locks.isEmpty()) {
            value = Optional.empty();
            valid = true;
        }
    }
}
