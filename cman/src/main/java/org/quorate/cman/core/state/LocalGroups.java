package org.quorate.cman.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which program of this node is its member of which group, and which of them hold state. */
public final class LocalGroups {
    /** More than one start of cmand ever sees. */
    private static final long JOININGS = 1L << 16;

    /** The one local client that is a member of each group. */
    private final TreeMap<String, Long> owners = new TreeMap<>();
    /** The join number of each group; has the same keys as {@link #owners}. */
    private final TreeMap<String, Long> joinings = new TreeMap<>();
    /** Groups whose local member holds state; a subset of the keys of {@link #owners}. */
    private final TreeSet<String> holding = new TreeSet<>();
    /** Groups whose local member holds or may take a lock; a subset of {@link #holding}. */
    private final TreeSet<String> locking = new TreeSet<>();
    /** The latest join number; only grows, also across restarts of cmand. */
    private long joined;
    /** The others have been told that this node holds nothing, and go by it. */
    private boolean closed;

    /** Joinings of a later start must not be taken for those of this one. */
    LocalGroups(long incarnation) {
        joined = incarnation * JOININGS;
    }

    /** From now on nobody joins a group or holds state. */
    public void close() {
        closed = true;
    }

    public boolean closed() {
        return closed;
    }

    /** Whether the program is now in the group: not if another one is. */
    public boolean join(long client, String group, boolean stateful) {
        var owner = owners.putIfAbsent(group, client);
        if (owner != null) {
            return false;
        }
        joinings.put(group, ++joined);
        hold(client, group, stateful, false);
        return true;
    }

    public boolean leave(long client, String group) {
        if (!isOwner(client, group)) {
            return false;
        }
        owners.remove(group);
        joinings.remove(group);
        holding.remove(group);
        locking.remove(group);
        return true;
    }

    /** Whether the program is in the group; a dormant one holds state, but no lock. */
    public boolean hold(long client, String group, boolean held, boolean dormant) {
        if (!isOwner(client, group)) {
            return false;
        }
        if (held) {
            holding.add(group);
        } else {
            holding.remove(group);
        }
        if (held && !dormant) {
            locking.add(group);
        } else {
            locking.remove(group);
        }
        return true;
    }

    public boolean isOwner(long client, String group) {
        return Long.valueOf(client).equals(owners.get(group));
    }

    public Optional<Long> ownerOf(String group) {
        return Optional.ofNullable(owners.get(group));
    }

    public List<String> of(long client) {
        var groups = new ArrayList<String>();
        owners.forEach((group, owner) -> {
            if (owner == client) {
                groups.add(group);
            }
        });
        return groups;
    }

    public boolean holds(String group) {
        return holding.contains(group);
    }

    public boolean stateful() {
        assert owners.keySet().containsAll(holding) : "state is held in a group without a local member";
        return !holding.isEmpty();
    }

    /** Whether a program holds a lock, or wants to be free to take one. */
    public boolean mayLock() {
        return !locking.isEmpty();
    }

    SortedMap<String, Long> joinings() {
        return new TreeMap<>(joinings);
    }
}
