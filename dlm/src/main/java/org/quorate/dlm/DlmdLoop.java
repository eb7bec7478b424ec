package org.quorate.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.GroupClient;
import org.quorate.dlm.core.LockDaemon;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.UserClass;
import org.quorate.dlm.net.Reactor;
import org.quorate.dlm.peer.Peers;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.system.HeapSizing;
import org.quorate.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds events to the core and carries out its effects, all on the reactor's thread. */
final class DlmdLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DlmdLoop.class);
    private static final int EVENTS_PER_HEAP_CHECK = 4096;

    private final Reactor reactor;
    private final Path socket;
    private final LockspacesFile lockspaces;
    private final LockDaemon core;
    private final LocalRequests programs;
    private final HeapSizing heap = new HeapSizing(HeapSizing.ABOVE_IDLE_BYTES, 3);
    private GroupClient<GroupMessage> cman;
    private Peers peers;
    private volatile boolean holdsState;
    /** Present from the first cluster.conf on that wants the kernel's lock manager. */
    private volatile Optional<KernelLink> kernel = Optional.empty();

    private boolean stopped;
    private int events;

    DlmdLoop(Reactor reactor, NodeId self, Tuning tuning, Path socket) {
        this.socket = socket;
        lockspaces = new LockspacesFile(socket.resolveSibling("dlmd.lockspaces"));
        this.reactor = reactor;
        core = new LockDaemon(self, tuning);
        programs = new LocalRequests(reactor, this::handle);
    }

    /** Begins, with the links that effects go out by. */
    void start(CmanClient toCman, Peers toPeers) {
        cman = new GroupClient<>(toCman, EpochMembers.GROUP, GroupWire.ALL);
        peers = toPeers;
        cman.pulse(WatchedDaemon.DLMD, Pulse.Waits.NONE);
    }

    /** Tells the kernel's controller of a cluster.conf. The link to it is made only for a file that wants it. */
    synchronized void follow(ClusterConfig config, Supplier<KernelLink> link) {
        if (kernel.isPresent()) {
            kernel.get().follow(config);
        } else if (KernelLocking.of(config).wanted()) {
            kernel = Optional.of(link.get());
            kernel.get().begin(config);
        }
    }

    /** Returns when the kernel accepts mounts, unless cluster.conf does not want that or it has failed. */
    void awaitKernel() {
        kernel.ifPresent(KernelLink::awaitFirstAttempt);
    }

    LocalRequests programs() {
        return programs;
    }

    /** Runs the core. Only the reactor's thread may call this. */
    void handle(LockEvent event) {
        if (stopped) {
            return;
        }
        try {
            if (event instanceof LockEvent.EpochInstalled(var epoch)) {
                // Before the core sends anything in the new epoch.
                peers.enter(epoch);
            }
            var effects = core.on(event, Clock.MONOTONIC.now());
            lockspaces.update(core.lockspacesInUse());
            for (var effect : effects) {
                carryOut(effect);
            }
            if (event instanceof LockEvent.Asked(_, _, var request) && (request instanceof DlmRequest.CreateLockspace
                    || request instanceof DlmRequest.ReleaseLockspace)) {
                adjustSocketPermissions();
            }
            // A full collection is far shorter once the locks of a departed client are gone.
            if (++events % EVENTS_PER_HEAP_CHECK == 0 && !core.isReleasing()) {
                heap.check();
            }
        } catch (RuntimeException | Error bug) {
            // Netty would log it and go on. The cluster survives the loss of a dlmd, but not a corrupt one.
            stopped = true;
            LOG.error("dlmd: internal error, aborting", bug);
            Daemon.exit(ExitStatus.CONTRADICTION.number());
        }
    }

    /** Other users can connect only while a lockspace admits them. The socket is in memory, so this cannot hang. */
    private void adjustSocketPermissions() {
        try {
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-"
                    + (core.admits(UserClass.GROUP) ? "rw-" : "---") + (core.admits(UserClass.OTHER) ? "rw-" : "---")));
        } catch (IOException failed) {
            LOG.warn("cannot set the permissions of {}: {}", socket, failed.getMessage());
        }
    }

    /** Queues an event for the core. Any thread may call this. */
    void post(LockEvent event) {
        reactor.execute(() -> handle(event));
    }

    /** Disconnects all programs. Locks that they hold are not released: the programs may still rely on them. */
    void disconnectPrograms() {
        if (kernel.isPresent()) {
            kernel.get().beginClosing();
        }
        reactor.executeAndWait(() -> {
            stopped = core.hasLocksInUse();
            programs.disconnectAll();
        });
        // A task of its own, so that it runs after the core has been told of the disconnects.
        reactor.executeAndWait(() -> stopped = true);
        if (kernel.isPresent()) {
            kernel.get().close();
        }
    }

    void told(CmanEvent event) {
        PulseQuestion.in(event).ifPresent(question ->
                reactor.execute(() -> cman.pulse(WatchedDaemon.DLMD, core.waits(question))));
        switch (event) {
            case CmanEvent.EpochInstalled(var epoch) -> post(new LockEvent.EpochInstalled(epoch));
            case CmanEvent.NodeFenced fenced -> post(new LockEvent.NodeFenced(fenced.node(), fenced.through()));
            case CmanEvent.ShutdownAsked(var attempt, _) ->
                    cman.tell(new CmanRequest.AnswerShutdown(attempt, !holdsState));
            case CmanEvent.Delivered delivered when delivered.group().equals(KernelLocking.GROUP) ->
                    kernel.orElseThrow().delivered(delivered);
            case CmanEvent.Delivered delivered -> cman.unpack(delivered).ifPresent(
                    message -> post(new LockEvent.Told(delivered.epoch(), delivered.from(), message)));
            case CmanEvent.ConfigurationActive _ -> { /* no concern of locks */ }
        }
    }

    /** Whether this node has what no other must be given. */
    boolean holdsState() {
        return holdsState;
    }

    private void carryOut(LockEffect effect) {
        switch (effect) {
            case LockEffect.SendTo(var to, var epoch, var message) -> peers.send(to, epoch, message);
            case LockEffect.Answer answer -> programs.answer(answer);
            case LockEffect.Refuse refuse -> programs.refuse(refuse);
            case LockEffect.Tell tell -> programs.tell(tell);
            case LockEffect.WakeAt(var when, var then) ->
                reactor.schedule(Clock.MONOTONIC.now().until(when), () -> handle(then));
            case LockEffect.HoldState hold -> {
                LOG.debug("{}", hold.line());
                holdsState = hold.held();
                cman.client().ask(new CmanRequest.HoldState(cman.group(), hold.held(), hold.dormant()),
                        _ -> post(new LockEvent.StateHeld(hold.number())),
                        refused -> LOG.error("cmand did not record that locks are open: {}", refused.getMessage()));
            }
            case LockEffect.Say(var epoch, var message) -> cman.broadcast(epoch, message);
            case LockEffect.Kill kill -> {
                LOG.error("{}", kill.line());
                cman.client().ask(new CmanRequest.Kill(kill.node().name(), kill.why()), _ -> { },
                        refused -> LOG.error("cmand did not remove {}: {}", kill.node(), refused.getMessage()));
            }
            case LockEffect.HeldUp heldUp -> LOG.error("{}", heldUp.line());
            case LockEffect.Opened opened -> LOG.info("{}", opened.line());
            case LockEffect.DeadlockBroken broken -> LOG.warn("{}", broken.line());
            case LockEffect.Freed freed -> LOG.info("{}", freed.line());
            case LockEffect.Kernel(var action) -> kernel.orElseThrow().carryOut(action);
        }
    }

    @Override
    public void close() {
        reactor.close();
    }
}
