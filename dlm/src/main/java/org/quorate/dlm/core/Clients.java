package org.quorate.dlm.core;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmReply.Completed;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockStatus;
import org.quorate.dlm.core.LocalLock.Phase;
import org.quorate.dlm.core.message.PeerMessage.Kind;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.Lockspaces;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UserClass;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/** The programs of this node that use locks: which lockspaces they have open, and which locks are theirs. */
final class Clients {
    /** Clients with fewer locks may exceed the node's limit by 1/16, so that a leak elsewhere stops no service. */
    private static final int MODEST = 8192;

    private final Outbox outbox;
    private final LocalLocks localLocks;
    /** Connected clients by connection number. */
    private final Map<Long, Client> clients = new LinkedHashMap<>();
    private final Lockspaces lockspaces;
    private final AbandonedLocks abandoned;
    private final Deadlines deadlines;
    private final int lockLimit;

    private static final class Client {
        /** The lockspaces it has open. */
        final TreeSet<String> spaces = new TreeSet<>();
        /** Its locks by its own numbers; each is in one of {@link #spaces}. */
        final Map<Integer, LocalLock> locks = new LinkedHashMap<>();
        /** Its process; 0 if unknown. */
        int pid;
        /** Its user; set when it connects. */
        UserClass user = UserClass.OWNER;
        /** Whether it asked to be told when quorum is lost. */
        boolean watchesQuorum;

        boolean mayUseReserve() {
            return user == UserClass.OWNER && locks.size() < MODEST;
        }
    }

    Clients(Outbox outbox, LocalLocks localLocks, Lockspaces lockspaces, AbandonedLocks abandoned,
            Deadlines deadlines, int lockLimit) {
        this.outbox = outbox;
        this.localLocks = localLocks;
        this.lockspaces = lockspaces;
        this.abandoned = abandoned;
        this.deadlines = deadlines;
        this.lockLimit = lockLimit;
    }

    /** A lock is no more. */
    void forget(LocalLock lock) {
        var client = clients.get(lock.client);
        if (client != null) {
            client.locks.remove(lock.clientLock, lock);
        }
        abandoned.remove(lock);
        deadlines.forget(lock);
        lockspaces.release(lock.resource.lockspace());
    }

    /** Records a client's process. */
    void connected(long id, int pid, UserClass user) {
        client(id).pid = pid;
        client(id).user = user;
    }

    UserClass userOf(long id) {
        return client(id).user;
    }

    private Client client(long id) {
        return clients.computeIfAbsent(id, _ -> new Client());
    }

    void watchQuorum(long id, long request) {
        client(id).watchesQuorum = true;
        outbox.answer(id, request, new DlmReply.Done());
    }

    void quorumLost() {
        clients.forEach((id, client) -> {
            if (client.watchesQuorum) {
                outbox.add(new LockEffect.Tell(id, new DlmEvent.QuorumLost()));
            }
        });
    }

    /** Opens a lockspace; false if that is refused. */
    boolean open(long id, long request, DlmRequest.OpenLockspace asked) {
        if (asked.name().isEmpty() || asked.name().length() > 64) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("EINVAL",
                    "a lockspace name must have 1 to 64 characters, not " + asked.name().length())));
            return false;
        }
        if (asked.exclusive() && (lockspaces.creations(asked.name()) > 0
                || clients.values().stream().anyMatch(client -> client.spaces.contains(asked.name())))) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("EEXIST",
                    "lockspace " + asked.name() + " is open on this node already")));
            return false;
        }
        if (client(id).spaces.add(asked.name())) {
            lockspaces.retain(asked.name());
        }
        lockspaces.confirm(id, request);
        return true;
    }

    void create(long id, long request, DlmRequest.CreateLockspace asked) {
        if (open(id, request, new DlmRequest.OpenLockspace(asked.name(), asked.exclusive()))) {
            lockspaces.create(asked.name(), asked.nodir(), asked.permissions());
        }
    }

    /** Whether a lockspace exists on this node; if not, the request is refused. */
    boolean require(long id, long request, String lockspace) {
        if (!lockspaces.exists(lockspace)) {
            outbox.add(new LockEffect.Refuse(id, request, notOpen(lockspace)));
        }
        return lockspaces.exists(lockspace);
    }

    void release(long id, long request, DlmRequest.ReleaseLockspace asked) {
        var name = asked.name();
        boolean last = lockspaces.creations(name) <= 1;
        long inUse = localLocks.all().stream()
                .filter(lock -> lock.resource.lockspace().equals(name) && !lock.isBeingUnlocked())
                .filter(lock -> lock.client == LocalLock.NOBODY ? lock.persistent && !asked.force()
                        : lock.client != id || !asked.force()).count();
        if (lockspaces.creations(name) == 0) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("ENOENT",
                    "lockspace " + name + " was not joined on this node")));
        } else if (last && inUse > 0) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("EBUSY",
                    "lockspace " + name + " still has locks on this node", "see dlm_tool lockdump " + name)));
        } else {
            if (last) {
                abandoned.purge(name, 0);
                leave(client(id), name);
            }
            lockspaces.destroy(name);
            outbox.answer(id, request, new DlmReply.Done());
        }
    }

    private void leave(Client client, String lockspace) {
        for (var lock : List.copyOf(client.locks.values())) {
            if (lock.resource.lockspace().equals(lockspace)) {
                client.locks.remove(lock.clientLock);
                abandoned.add(lock, false);
            }
        }
        if (client.spaces.remove(lockspace)) {
            lockspaces.release(lockspace);
        }
    }

    void close(long id, long request, DlmRequest.CloseLockspace asked) {
        var client = clients.get(id);
        if (client == null || !client.spaces.contains(asked.name())) {
            outbox.add(new LockEffect.Refuse(id, request, notOpen(asked.name())));
            return;
        }
        var locks = client.locks.values().stream()
                .filter(lock -> lock.resource.lockspace().equals(asked.name()) && !lock.isBeingUnlocked()).toList();
        if (!locks.isEmpty() && !asked.force()) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("EBUSY",
                    locks.size() + " locks are left in lockspace " + asked.name(), "unlock them first")));
            return;
        }
        leave(client, asked.name());
        outbox.answer(id, request, new DlmReply.Done());
    }

    private static Refused notOpen(String lockspace) {
        return new Refused("ENOENT", "lockspace " + lockspace + " is not open", "open it first");
    }

    void gone(long id) {
        var client = clients.remove(id);
        if (client != null) {
            client.locks.values().forEach(lock -> abandoned.add(lock, true));
            client.spaces.forEach(lockspaces::release);
        }
    }

    void lock(long id, long request, DlmRequest.Lock asked, Moment now) {
        var client = clients.get(id);
        var lockspace = asked.resource().lockspace();
        if (client == null || !client.spaces.contains(lockspace)) {
            outbox.add(new LockEffect.Refuse(id, request, notOpen(lockspace)));
            return;
        }
        boolean sensible = asked.resource().isValid() && !client.locks.containsKey(asked.lock())
                && ArgumentRules.areSensible(asked.mode(), asked.flags());
        if (!sensible) {
            answer(id, request, asked.lock(), LockStatus.EINVAL, LockMode.IV);
        } else if (asked.flags().has(LockFlag.ORPHAN)) {
            adopt(id, client, request, asked);
        } else if (localLocks.all().size() >= lockLimit + (client.mayUseReserve() ? lockLimit / 16 : 0)) {
            outbox.add(new LockEffect.Refuse(id, request, new Refused("ENOMEM",
                    "this node has reached its limit of " + lockLimit + " locks", "release some first")));
        } else {
            var lock = localLocks.create(asked.resource(), id, asked.lock());
            lock.pid = client.pid;
            lock.refusable = !client.mayUseReserve();
            lockspaces.retain(lockspace);
            client.locks.put(asked.lock(), lock);
            lock.direct = lockspaces.isNodir(lockspace);
            localLocks.begin(lock, Kind.REQUEST, asked.mode(), asked.flags(), asked.value(), request);
            deadlines.begun(lock, asked.timeoutCentis(), now);
        }
    }

    private void adopt(long id, Client client, long request, DlmRequest.Lock asked) {
        var orphans = abandoned.orphans(asked.resource());
        var idle = orphans.stream().filter(lock -> lock.granted == asked.mode() && lock.phase == Phase.IDLE)
                .findFirst();
        if (idle.isPresent()) {
            var lock = idle.get();
            abandoned.remove(lock);
            lock.pid = client.pid;
            lock.client = id;
            lock.clientLock = asked.lock();
            lock.persistent = asked.flags().has(LockFlag.PERSISTENT);
            client.locks.put(asked.lock(), lock);
            answer(id, request, asked.lock(), LockStatus.GRANTED, lock.granted);
        } else {
            boolean busy = orphans.stream().anyMatch(lock -> lock.granted == asked.mode());
            answer(id, request, asked.lock(), busy ? LockStatus.EBUSY
                    : orphans.isEmpty() ? LockStatus.ENOENT : LockStatus.EAGAIN, LockMode.IV);
        }
    }

    void convert(long id, long request, DlmRequest.Convert asked, Moment now) {
        var lock = find(id, asked.lock());
        if (lock.isEmpty()) {
            answer(id, request, asked.lock(), LockStatus.ENOENT, LockMode.IV);
            return;
        }
        var flags = asked.flags().with(LockFlag.CONVERT);
        var mode = lock.get().granted;
        if (!ArgumentRules.areSensible(mode, asked.mode(), flags)) {
            answer(id, request, asked.lock(), LockStatus.EINVAL, mode);
        } else if (lock.get().phase != Phase.IDLE) {
            answer(id, request, asked.lock(), LockStatus.EBUSY, mode);
        } else {
            localLocks.begin(lock.get(), Kind.CONVERT, asked.mode(), flags, asked.value(), request);
            deadlines.begun(lock.get(), asked.timeoutCentis(), now);
        }
    }

    void unlock(long id, long request, DlmRequest.Unlock asked) {
        var lock = find(id, asked.lock());
        if (lock.isEmpty()) {
            answer(id, request, asked.lock(), LockStatus.ENOENT, LockMode.IV);
        } else if (!ArgumentRules.areSensibleForUnlock(asked.flags())) {
            answer(id, request, asked.lock(), LockStatus.EINVAL, lock.get().granted);
        } else if (asked.flags().has(LockFlag.CANCEL)) {
            localLocks.cancel(lock.get(), request);
        } else {
            localLocks.unlock(lock.get(), asked.flags(), asked.value(), request);
        }
    }

    void orphans(long id, long request, String lockspace) {
        outbox.answer(id, request, new DlmReply.Orphans(abandoned.orphans(lockspace).stream()
                .map(lock -> new DlmReply.Orphan(lock.resource, lock.granted)).toList()));
    }

    /** Applies an action to one of a client's locks, and answers the request. */
    void withLock(long id, long request, int lock, Consumer<LocalLock> action) {
        find(id, lock).ifPresentOrElse(action.andThen(_ -> outbox.answer(id, request, new DlmReply.Done())),
                () -> outbox.add(new LockEffect.Refuse(id, request,
                        new Refused("ENOENT", "this client has no lock " + lock))));
    }

    private Optional<LocalLock> find(long id, int lock) {
        return Optional.ofNullable(clients.get(id)).map(client -> client.locks.get(lock));
    }

    private void answer(long id, long request, int lock, LockStatus status, LockMode mode) {
        outbox.answer(id, request, new Completed(lock, status, mode, 0, Optional.empty()));
    }
}
