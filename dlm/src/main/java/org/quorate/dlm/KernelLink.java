package org.quorate.dlm;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.GroupClient;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelMessage;
import org.quorate.dlm.sysfs.KernelShell;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;
import org.quorate.wire.Messages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the controller of the kernel's lock manager on when cluster.conf asks for it, and links it to cmand and the
 * core. Once it is on, it stays on until dlmd ends, since an update removes no mount.
 */
final class KernelLink implements KernelShell.Links {
    /** The wire numbers of the controllers' messages. */
    static final Messages<KernelMessage> WIRE = new Messages<KernelMessage>().with(1, KernelMessage.Report.class)
            .with(2, KernelMessage.Join.class).with(3, KernelMessage.Reaches.class)
            .with(4, KernelMessage.Leave.class).with(5, KernelMessage.Stopped.class)
            .with(6, KernelMessage.DiskHangs.class);

    private static final Logger LOG = LoggerFactory.getLogger(KernelLink.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Paths paths;
    private final NodeId self;
    private final InetAddress address;
    private final GroupClient<KernelMessage> group;
    private final Consumer<LockEvent> core;
    private final CompletableFuture<Void> firstAttempt = new CompletableFuture<>();
    private volatile Optional<KernelShell> shell = Optional.empty();
    /** The latest cluster.conf; this and the next two are guarded by this object. */
    private ClusterConfig config;
    /** Why the controller is off, as last logged. */
    private String trouble = "";
    private boolean closed;

    KernelLink(Paths paths, NodeId self, InetAddress address, CmanClient cman, Consumer<LockEvent> core) {
        this.paths = paths;
        this.self = self;
        this.address = address;
        this.core = core;
        group = new GroupClient<>(cman, KernelLocking.GROUP, WIRE);
    }

    /** Starts to try, with the first cluster.conf that wants the controller. */
    synchronized void begin(ClusterConfig first) {
        config = first;
        Thread.ofVirtual().name("kernel-start").start(this::keepTrying);
    }

    /** Returns when the controller is on, or has said why not. */
    void awaitFirstAttempt() {
        firstAttempt.join();
    }

    synchronized void follow(ClusterConfig next) {
        config = next;
        notifyAll();
    }

    /** An administrator may install the module or correct cluster.conf at any time. */
    private synchronized void keepTrying() {
        try {
            while (!closed && !tryToOpen()) {
                firstAttempt.complete(null);
                wait(RETRY.toMillis());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            firstAttempt.complete(null);
        }
    }

    private boolean tryToOpen() throws InterruptedException {
        var locking = KernelLocking.of(config);
        if (!locking.isOn()) {
            staysOff(locking.refusal().orElse(""));
            return false;
        }
        try {
            shell = Optional.of(KernelShell.open(paths.root(), config.name(), self, address, this));
        } catch (IOException failed) {
            staysOff(failed.getMessage());
            return false;
        }
        LOG.info("controlling the kernel's lock manager, on TCP port {}", KernelLocking.PORT);
        core.accept(new LockEvent.KernelAttached());
        shell.orElseThrow().listen();
        group.join();
        return true;
    }

    private void staysOff(String why) {
        if (why.isEmpty()) {
            unpublish();
        } else if (!why.equals(trouble)) {
            LOG.error("GFS2 and shared LVM cannot be used on this node: {}", why);
            publish(new KernelStatus(why, List.of()));
        }
        trouble = why;
    }

    void delivered(CmanEvent.Delivered delivered) {
        group.unpack(delivered).ifPresent(message ->
                post(new KernelEvent.Told(delivered.epoch(), delivered.from(), message)));
    }

    void carryOut(KernelEffect.ForShell effect) {
        shell.orElseThrow().carryOut(effect);
    }

    @Override
    public void post(KernelEvent event) {
        core.accept(new LockEvent.Kernel(event));
    }

    @Override
    public void say(long epoch, KernelMessage message) {
        group.broadcast(epoch, message);
    }

    /** The file is in memory, so writing it cannot hang. */
    @Override
    public void publish(KernelStatus status) {
        try {
            KernelStatusFile.write(paths, status);
        } catch (IOException failed) {
            LOG.warn("cannot write {}: {}", KernelStatusFile.file(paths), failed.getMessage());
        }
    }

    private void unpublish() {
        try {
            KernelStatusFile.remove(paths);
        } catch (IOException failed) {
            LOG.warn("cannot remove {}: {}", KernelStatusFile.file(paths), failed.getMessage());
        }
    }

    @Override
    public void abort(String why) {
        LOG.error("dlmd exits, so that this node is fenced: {}", why);
        Daemon.exit(ExitStatus.FAILED.number());
    }

    /** Ends the attempts, and fails the mounts that wait. The core must still run. */
    synchronized void beginClosing() {
        closed = true;
        notifyAll();
        shell.ifPresent(_ -> post(new KernelEvent.Closing()));
    }

    /** Gives up the kernel, after the core has stopped. */
    void close() {
        shell.ifPresent(KernelShell::close);
        unpublish();
    }
}
