package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The locks of parts in a world: which nodes hold them, and who waits. */
final class PartService {
    private final World world;
    private final VirtualTime time;
    private final SortedMap<Part, Lock> locks = new TreeMap<>();

    /** A lock: by node whether it is shared, and those who want it. */
    private static final class Lock {
        final SortedMap<Integer, Boolean> holders = new TreeMap<>();
        final List<Want> wants = new ArrayList<>();
    }

    private record Want(int node, long life, boolean shared, long number) {}

    PartService(World world, VirtualTime time) {
        this.world = world;
        this.time = time;
    }

    private Lock lock(Part part) {
        return locks.computeIfAbsent(part, _ -> new Lock());
    }

    /** What a node holds, and whether others may too. */
    SortedMap<Part, Boolean> heldBy(Node node) {
        var held = new TreeMap<Part, Boolean>();
        locks.forEach((part, lock) -> {
            if (lock.holders.containsKey(node.id)) {
                held.put(part, lock.holders.get(node.id));
            }
        });
        return held;
    }

    void take(Node node, ServicesEffect.TakePart wanted) {
        lock(wanted.part()).wants.add(new Want(node.id, node.life, wanted.shared(), wanted.number()));
        grant(wanted.part());
    }

    void share(Node node, Part part) {
        lock(part).holders.put(node.id, true);
        grant(part);
    }

    void drop(Node node, Part part) {
        var lock = lock(part);
        if (!lock.wants.removeIf(want -> want.node() == node.id && want.life() == node.life)) {
            lock.holders.remove(node.id);
        }
        grant(part);
    }

    void forgetWantsOf(Node node) {
        locks.values().forEach(lock -> lock.wants.removeIf(want -> want.node() == node.id));
    }

    void giveAwayWhatIsHeldBy(Node node) {
        forgetWantsOf(node);
        locks.values().forEach(lock -> lock.holders.remove(node.id));
        grantAll();
    }

    void grantAll() {
        locks.keySet().forEach(part -> time.at(Duration.ofMillis(1), () -> grant(part)));
    }

    private void grant(Part part) {
        var lock = lock(part);
        while (!lock.wants.isEmpty() && world.membership.quorate()) {
            var want = lock.wants.getFirst();
            boolean free = lock.holders.isEmpty()
                    || want.shared() && lock.holders.values().stream().allMatch(shared -> shared);
            if (!free) {
                return;
            }
            lock.wants.removeFirst();
            lock.holders.put(want.node(), want.shared());
            var node = world.node(want.node());
            time.at(Duration.ofMillis(1), () -> {
                if (node.life == want.life()) {
                    node.tell(new ServicesEvent.PartGranted(part, want.number()));
                }
            });
        }
    }
}
