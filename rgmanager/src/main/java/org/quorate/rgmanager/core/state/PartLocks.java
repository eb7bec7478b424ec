package org.quorate.rgmanager.core.state;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;

/**
 * The locks of what services are made of: an address, a device or a VM runs only on the node that holds its lock,
 * whatever service cluster.conf gives it to. A service of this node has its parts from before its start until it is
 * stopped, whoever dies, and whatever becomes of it in cluster.conf.
 *
 * <p>What one configuration gives to several services is locked in a mode that several nodes can hold, unless
 * it is exclusive: then one service has it, and the others wait. When an update makes a part exclusive or ends that,
 * its lock is released after the stop and acquired again, since the old mode protects what ran by the old definition.
 *
 * <p>A disk is locked by its identity: a start also takes the locks of all other names under which that is stored. The
 * user of each name holds at least its own lock, even with release 0.6.0, so no two can have the disk.
 */
public final class PartLocks {
    private final CoreContext context;
    /** The locks that this node holds or has asked for. Each has a user, or a service that waits for it. */
    private final SortedMap<Part, Entry> entries = new TreeMap<>();
    /** Number of the last asking: an answer to an earlier one of the same lock is not for the present one. */
    private long numbers;
    /** By service, the parts that it uses or waits for, and maybe some whose request was refused. */
    private final SortedMap<ServiceName, SortedSet<Part>> claims = new TreeMap<>();
    /** Services that waited for a lock that has come or gone since the last {@link #takeWoken}. */
    private final SortedSet<ServiceName> woken = new TreeSet<>();
    /** Services whose request was refused; they are woken when any lock comes or goes. */
    private final SortedSet<ServiceName> refused = new TreeSet<>();

    /** One lock. */
    private static final class Entry {
        /** Of its asking; the answer brings it back. */
        private final long number;
        /** Whether other nodes may hold it too. */
        private boolean shared;
        /** Whether its users took it for an exclusive object. It is then not shared while it has a user. */
        private boolean exclusive;
        /** Whether it was granted. */
        private boolean held;
        /** Whether it was held before this manager was started, and nobody knows yet by whom. */
        private boolean found;
        /** Services of this node whose part it is, whether they run by now or not. Empty before it is granted. */
        private final SortedSet<ServiceName> users = new TreeSet<>();
        /** Services of this node that want to have it. */
        private final SortedSet<ServiceName> waiting = new TreeSet<>();
        /** Services that could not stop it and go on without it: it stays theirs until the node is off. */
        private final SortedSet<ServiceName> stuck = new TreeSet<>();
        /** Present until the grant if it was requested ahead of its turn. */
        private Optional<Turn> turn = Optional.empty();

        Entry(long number, boolean shared) {
            this.number = number;
            this.shared = shared;
        }

        /** Whether a service has it, in a mode that is strict enough. */
        boolean protects(ServiceName service, boolean exclusively) {
            return users.contains(service) && !(exclusively && shared);
        }

        void addUser(ServiceName service, boolean exclusively) {
            exclusive = exclusively || exclusive && !users.isEmpty();
            users.add(service);
        }
    }

    /** The service that has queued for a lock ahead of its turn, and whether it has all earlier locks by now. */
    private record Turn(ServiceName service, BooleanSupplier hasCome) {}

    PartLocks(CoreContext context) {
        this.context = context;
    }

    /**
     * What this node held before this manager was started; whose it is says {@link #adopt}.
     *
     * @param parts and whether other nodes may hold them too
     */
    public void found(Map<Part, Boolean> parts) {
        parts.forEach((part, shared) -> entries.put(part, heldSinceBefore(shared)));
    }

    private static Entry heldSinceBefore(boolean shared) {
        var entry = new Entry(0, shared);
        entry.held = true;
        entry.found = true;
        return entry;
    }

    /**
     * A service that was found here has its parts by this configuration, as far as their locks were found. What runs
     * comes first: of the others, some only waited for what that has.
     */
    public void adopt(ServiceName service, ServiceConfiguration by) {
        claimsOf(service).addAll(by.parts(service));
        for (var part : by.parts(service)) {
            var entry = entries.get(part);
            if (entry != null && entry.held && (entry.shared || entry.users.isEmpty())) {
                entry.addUser(service, by.isExclusive(part));
            }
        }
    }

    /**
     * All services are known that may have run here.
     *
     * @param unknown those of which nobody knows what they are made of: they have what nobody else has
     */
    public void finishAdoption(Collection<ServiceName> unknown) {
        unknown.forEach(service -> claimsOf(service).addAll(entries.keySet()));
        entries.values().stream().filter(entry -> entry.found).forEach(entry -> {
            entry.found = false;
            if (entry.users.isEmpty()) {
                entry.stuck.addAll(unknown);
                entry.users.addAll(unknown);
            }
        });
        tidy(List.copyOf(entries.keySet()), "no service here uses it");
    }

    private SortedSet<Part> claimsOf(ServiceName service) {
        return claims.computeIfAbsent(service, _ -> new TreeSet<>());
    }

    /** The parts with an entry that may name this service. */
    private List<Part> claimed(ServiceName service) {
        return claims.getOrDefault(service, Collections.emptySortedSet()).stream().filter(entries::containsKey)
                .toList();
    }

    /**
     * Gets a service what it has by a configuration, one lock after the other in the order of their names, so that no
     * two nodes wait for each other.
     *
     * @return whether it has all by now
     */
    public boolean take(ServiceName service, ServiceConfiguration by) {
        for (var part : needed(service, by)) {
            if (reserver(part).isPresent() && !uses(service, part)) {
                // The lock must stay free for the node that has reserved it.
                giveUp(service, claimed(service).stream().filter(part::equals).toList(), part + " is reserved");
                awaitOnly(service, part);
                refused.add(service);
                return false;
            }
            if (!take(service, part, by)) {
                awaitOnly(service, part);
                return false;
            }
        }
        return true;
    }

    /** The parts of a service, and the other names of its disks. */
    private SortedSet<Part> needed(ServiceName service, ServiceConfiguration by) {
        var needed = new TreeSet<>(by.parts(service));
        by.parts(service).forEach(part -> needed.addAll(context.attributes().disks().aliases(part)));
        return needed;
    }

    /** Another name of a disk whose lock a service lacks, because it was stored after the service took its locks. */
    public Optional<Part> unlockedAlias(ServiceName service, Part disk) {
        return context.attributes().disks().aliases(disk).stream().filter(alias -> !uses(service, alias)).findFirst();
    }

    /**
     * Queues for the parts of a service that another node still holds, up to the first that it does not hold alone.
     * The order of the locks is kept: one that is granted before an earlier one is released at once.
     *
     * @param hasLock whether the lock of the service itself has been granted, which comes first
     */
    public void queueAhead(ServiceName service, BooleanSupplier hasLock) {
        var by = context.configuration();
        var needed = needed(service, by);
        for (var part : needed) {
            if (by.isShared(part) || entries.containsKey(part) || reserver(part).isPresent()) {
                return;
            }
            take(service, part, by);
            entries.get(part).turn = Optional.of(new Turn(service, () -> hasLock.getAsBoolean()
                    && needed.headSet(part).stream().allMatch(earlier -> isGrantedTo(service, earlier))));
        }
    }

    private boolean isGrantedTo(ServiceName service, Part part) {
        var entry = entries.get(part);
        return entry != null && entry.held
                && (entry.users.isEmpty() ? entry.waiting : entry.users).contains(service);
    }

    /** Another node that may have a part without its lock, unless several nodes may have that part. */
    public Optional<Integer> reserver(Part part) {
        return context.attributes().reservations().otherHolder(part.name(), context.self())
                .filter(_ -> !context.configuration().isShared(part) || context.configuration().isExclusive(part));
    }

    private boolean uses(ServiceName service, Part part) {
        return entries.containsKey(part) && entries.get(part).users.contains(service);
    }

    /** An update may have put this part before one that the service was waiting for. A request with a turn can stay. */
    private void awaitOnly(ServiceName service, Part part) {
        var others = claimed(service).stream().filter(other -> !other.equals(part)
                && entries.get(other).turn.filter(turn -> turn.service().equals(service)).isEmpty()
                && entries.get(other).waiting.contains(service) && !entries.get(other).users.contains(service));
        giveUp(service, others.toList(), service + " needs " + part + " first");
    }

    private boolean take(ServiceName service, Part part, ServiceConfiguration by) {
        boolean shared = by.isShared(part);
        claimsOf(service).add(part);
        var entry = entries.get(part);
        if (entry == null) {
            var asked = new Entry(++numbers, shared);
            asked.waiting.add(service);
            entries.put(part, asked);
            context.put(new ServicesEffect.TakePart(part, shared, asked.number));
            return false;
        }
        if (entry.users.contains(service)) {
            entry.addUser(service, by.isExclusive(part));
            return entry.protects(service, by.isExclusive(part));
        }
        entry.waiting.add(service);
        if (!entry.held || !entry.users.isEmpty() && !(shared && isSharedByAll(entry, part))) {
            return false;
        }
        if (!shared && entry.shared) {
            // Other nodes may have it. Once it is given up it is asked for again, alone.
            drop(part, "it is needed exclusively");
            return take(service, part, by);
        }
        if (shared) {
            share(part, entry);
        }
        entry.waiting.remove(service);
        entry.addUser(service, by.isExclusive(part));
        return true;
    }

    /** Whether the configuration in use gives it to all that have it here: not what runs by an older one. */
    private boolean isSharedByAll(Entry entry, Part part) {
        return !entry.exclusive && context.configuration().isShared(part)
                && entry.users.stream().allMatch(user -> context.configuration().parts(user).contains(part));
    }

    private void share(Part part, Entry entry) {
        if (!entry.shared) {
            entry.shared = true;
            context.put(new ServicesEffect.SharePart(part));
        }
    }

    /** Another configuration is in use: what it gives to several services is kept from nobody any more. */
    void configured() {
        entries.forEach((part, entry) -> {
            if (entry.held && !entry.users.isEmpty() && isSharedByAll(entry, part)) {
                share(part, entry);
            }
        });
        wakeAll();
    }

    /** Any service may be able to go on. */
    public void wakeAll() {
        woken.addAll(claims.keySet());
        woken.addAll(context.configuration().services());
    }

    /**
     * A service runs on by the configuration in use, without what went away, and without idle locks of the wrong mode.
     *
     * @param inUse what ran when the configuration before it had been stopped where it changed
     */
    public void reduce(ServiceName service, Collection<Part> inUse) {
        var parts = needed(service, context.configuration());
        var lost = claimed(service).stream().filter(part -> !parts.contains(part)).toList();
        for (var part : lost) {
            var entry = entries.get(part);
            if (entry.users.contains(service) && inUse.contains(part)) {
                entry.stuck.add(service);
            }
        }
        giveUp(service, lost, service + " no longer uses it");
        giveUp(service, claimed(service).stream().filter(part -> !inUse.contains(part) && hasWrongMode(service, part))
                .toList(), service + " needs it in another mode");
    }

    private boolean hasWrongMode(ServiceName service, Part part) {
        var entry = entries.get(part);
        return entry.users.contains(service)
                && (context.configuration().isExclusive(part) ? entry.shared : entry.exclusive);
    }

    /** Nothing of a service runs here. */
    public void release(ServiceName service) {
        giveUp(service, claimed(service), service + " does not run here");
    }

    private void giveUp(ServiceName service, List<Part> parts, String why) {
        for (var part : parts) {
            var entry = entries.get(part);
            entry.waiting.remove(service);
            if (!entry.stuck.contains(service)) {
                claimsOf(service).remove(part);
                if (entry.users.remove(service)) {
                    wake(entry);
                }
            }
        }
        claims.remove(service, Collections.emptySortedSet());
        tidy(parts, why);
    }

    private void wake(Entry entry) {
        woken.addAll(entry.waiting);
        woken.addAll(refused);
        refused.clear();
    }

    private void tidy(List<Part> parts, String why) {
        for (var part : parts) {
            var entry = entries.get(part);
            if (entry.users.isEmpty() && entry.waiting.isEmpty() && !entry.found) {
                drop(part, why);
            }
        }
    }

    private void drop(Part part, String why) {
        wake(entries.remove(part));
        context.put(new ServicesEffect.DropPart(part, why));
    }

    /** The lock of a part is held by this node now. */
    public void granted(Part part, long number) {
        asked(part, number).ifPresent(entry -> {
            var early = entry.turn.filter(turn -> !turn.hasCome().getAsBoolean());
            entry.turn = Optional.empty();
            entry.held = true;
            wake(entry);
            early.map(Turn::service).filter(entry.waiting::contains).ifPresent(service ->
                    giveUp(service, List.of(part), service + " needs another lock first"));
        });
    }

    /** The lock of a part is not to be had; it is asked for again when somebody looks the next time. */
    public void refused(Part part, long number, String why) {
        asked(part, number).ifPresent(entry -> {
            entries.remove(part);
            refused.addAll(entry.waiting);
            context.say(Weight.WARNING, "cannot acquire the lock of " + part + ": " + why);
        });
    }

    private Optional<Entry> asked(Part part, long number) {
        return Optional.ofNullable(entries.get(part)).filter(entry -> !entry.held && entry.number == number);
    }

    /** Whether {@link #takeWoken} has anything. */
    public boolean hasWoken() {
        return !woken.isEmpty();
    }

    /** The services that may go on, because a lock came or went since this was last asked. */
    public List<ServiceName> takeWoken() {
        var taken = List.copyOf(woken);
        woken.clear();
        return taken;
    }

    /** Whether a service waits for a lock that this node holds and nobody uses. */
    public boolean awaitsUnused(ServiceName service) {
        return entries.values().stream()
                .anyMatch(entry -> entry.held && entry.users.isEmpty() && entry.waiting.contains(service));
    }

    /** Whether a service has all that it needs by a configuration. */
    public boolean has(ServiceName service, ServiceConfiguration by) {
        return by.parts(service).stream().allMatch(part ->
                entries.containsKey(part) && entries.get(part).protects(service, by.isExclusive(part)));
    }

    /** Whether a service of this node has a part, other than as one of those to which a configuration gives it. */
    public boolean isInUse(Part part, ServiceConfiguration by) {
        var entry = entries.get(part);
        return entry != null && !entry.users.isEmpty() && !(entry.shared && by.isShared(part));
    }

    /** Whether no other service of this node has a part. */
    public boolean isOnlyUsedBy(Part part, ServiceName service) {
        var entry = entries.get(part);
        return entry == null || entry.users.stream().allMatch(service::equals);
    }

    /** Whether any service of this node has the lock of a resource. */
    public boolean holdsAny() {
        return entries.values().stream().anyMatch(entry -> !entry.users.isEmpty());
    }

    /** Whether a service has the lock of any resource. */
    public boolean hasAny(ServiceName service) {
        return claimed(service).stream().anyMatch(part -> entries.get(part).users.contains(service));
    }

    /** What a service waits for. */
    public Optional<Part> awaited(ServiceName service) {
        return claimed(service).stream().filter(part -> entries.get(part).waiting.contains(service)).findFirst();
    }

    /** Whether another service of this node has something that this one has by a configuration. */
    public boolean isTaken(ServiceName service, ServiceConfiguration by) {
        return by.parts(service).stream().anyMatch(part -> !othersWith(part, service).isEmpty());
    }

    /** Other services of this node that have a part: no agent is told to stop it for this one. */
    public List<ServiceName> othersWith(Part part, ServiceName service) {
        var entry = entries.get(part);
        boolean mine = entry == null || entry.shared || entry.users.contains(service);
        return mine ? List.of() : List.copyOf(entry.users);
    }
}
