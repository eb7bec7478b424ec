package org.quorate.fakes;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** A cmand and a dlmd of a cluster of one node: real sockets, the simplest answers. */
public final class LoneNode implements Closeable {
    private final List<Closeable> servers = new ArrayList<>();
    private final List<Session<CmanReply, CmanEvent>> subscribers = new ArrayList<>();
    private final Map<LockResource, Integer> held = new ConcurrentHashMap<>();
    private boolean quorate = true;
    private Runnable beforeSubscription = () -> { };
    private volatile Executor unlocks = Runnable::run;
    private boolean inGroup;
    private long epoch = 1;
    private long joining;
    private Keepers keepers = Keepers.NONE;

    /** Opens the sockets of both. */
    public LoneNode(Paths paths) throws IOException {
        servers.add(FrameServer.open(LocalAcceptor.at(paths.socket("cmand")), CmanProtocol.LOCAL, Hello.of("cmand"),
                new Cman()));
        servers.add(FrameServer.open(LocalAcceptor.at(paths.socket("dlmd")), DlmProtocol.LOCAL, Hello.of("dlmd"),
                new Dlm()));
    }

    private final class Cman implements FrameServer.Handler<CmanRequest, CmanReply, CmanEvent> {
        @Override
        public void received(Session<CmanReply, CmanEvent> session, long id, CmanRequest request) {
            synchronized (LoneNode.this) {
                switch (request) {
                    case CmanRequest.StatusQuery() -> session.reply(id, new CmanReply.Status("Cluster-Member", 1,
                            "test", 1, epoch, 1, -1, 1, List.of(), 1, List.of(), "n1", 1, List.of(), List.of(),
                            present()));
                    case CmanRequest.Subscribe _ -> {
                        beforeSubscription.run();
                        subscribers.add(session);
                        session.reply(id, new CmanReply.Done());
                        session.tell(new CmanEvent.EpochInstalled(present()));
                    }
                    case CmanRequest.JoinGroup _ -> {
                        session.reply(id, new CmanReply.Done());
                        inGroup(true);
                    }
                    case CmanRequest.LeaveGroup _ -> {
                        session.reply(id, new CmanReply.Done());
                        inGroup(false);
                    }
                    case CmanRequest.Send(var group, long in, _, var payload) -> {
                        if (in == epoch && group.equals(Keepers.GROUP)) {
                            keepers = Keepers.read(payload).orElseThrow();
                            install();
                        } else if (in == epoch) {
                            subscribers.forEach(s ->
                                    s.tell(new CmanEvent.Delivered(group, in, new NodeId(1), payload)));
                        }
                    }
                    default -> session.reply(id, new CmanReply.Done());
                }
            }
        }

        @Override
        public void closed(Session<CmanReply, CmanEvent> session) {
            synchronized (LoneNode.this) {
                subscribers.remove(session);
                inGroup = false;
            }
        }
    }

    private Epoch present() {
        var groups = new TreeMap<String, Long>();
        if (inGroup) {
            groups.put("rgmanager", joining);
        }
        var member = new Member(new NodeId(1), new NodeName("n1"), 1, 1, 1, groups, List.of(), 0);
        return new Epoch(epoch, List.of(member), quorate, 1, 1, List.of(), List.of(), List.of());
    }

    private void inGroup(boolean now) {
        inGroup = now;
        joining++;
        install();
    }

    private void install() {
        epoch++;
        subscribers.forEach(s -> s.tell(keepers.announcement(epoch, new NodeId(1))));
        subscribers.forEach(s -> s.tell(new CmanEvent.EpochInstalled(present())));
    }

    /** Something happens just before rgmanager listens. */
    public synchronized void beforeSubscription(Runnable action) {
        beforeSubscription = action;
    }

    /** The cluster may act, or may not. */
    public synchronized void quorate(boolean now) {
        quorate = now;
        install();
    }

    /** Each unlock takes so long from now on, as during a recovery. */
    public void delayUnlocks(Duration delay) {
        unlocks = CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Names of what is locked. */
    public List<String> held() {
        return held.keySet().stream().map(LockResource::text).sorted().toList();
    }

    /** A new version of cluster.conf is in force. */
    public synchronized void configurationActive(int version) {
        subscribers.forEach(s -> s.tell(new CmanEvent.ConfigurationActive(version)));
    }

    /** Something is locked already by a process that is gone. */
    public void hold(String name) {
        held.put(LockResource.of("rgmanager", name), 0);
    }

    private final class Dlm implements FrameServer.Handler<DlmRequest, DlmReply, DlmEvent> {
        private final Map<Integer, LockResource> locks = new ConcurrentHashMap<>();
        private final Set<LockResource> passing = ConcurrentHashMap.newKeySet();

        @Override
        public void received(Session<DlmReply, DlmEvent> session, long id, DlmRequest request) {
            switch (request) {
                case DlmRequest.OrphansQuery _ -> session.reply(id, new DlmReply.Orphans(held.keySet().stream()
                        .map(r -> new DlmReply.Orphan(r, LockMode.EX)).toList()));
                case DlmRequest.Lock lock when !lock.resource().isValid() -> session.reply(id,
                        new DlmReply.Completed(lock.lock(), LockStatus.EINVAL, LockMode.IV, 0, Optional.empty()));
                case DlmRequest.Lock lock -> {
                    locks.put(lock.lock(), lock.resource());
                    if (!lock.flags().has(LockFlag.PERSISTENT)) {
                        passing.add(lock.resource());
                    }
                    held.put(lock.resource(), lock.lock());
                    session.reply(id, new DlmReply.Completed(lock.lock(), LockStatus.GRANTED, LockMode.EX, 0,
                            Optional.empty()));
                }
                case DlmRequest.Unlock unlock -> unlocks.execute(() -> {
                    // Its client may have gone meanwhile.
                    Optional.ofNullable(locks.remove(unlock.lock())).ifPresent(held::remove);
                    session.reply(id, new DlmReply.Completed(unlock.lock(), LockStatus.EUNLOCK, LockMode.IV, 0,
                            Optional.empty()));
                });
                default -> session.reply(id, new DlmReply.Done());
            }
        }

        @Override
        public void closed(Session<DlmReply, DlmEvent> session) {
            locks.clear();
            // What does not outlive its client goes with it.
            held.keySet().removeAll(passing);
            passing.clear();
        }
    }

    @Override
    public void close() throws IOException {
        for (var server : servers) {
            server.close();
        }
    }
}
