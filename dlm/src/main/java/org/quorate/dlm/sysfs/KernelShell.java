package org.quorate.dlm.sysfs;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.config.KernelLocking;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelMessage;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the controller's effects on this machine's kernel, and passes on what the kernel says. */
public final class KernelShell implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelShell.class);
    /** The other members wait for these writes, so a kernel that blocks one for so long counts as failed. */
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(60);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);
    /** Older kernels lose the messages of an aborted connection, which the merge of partitions needs. */
    private static final Version LOWEST_KERNEL = Version.parse("5.14");

    private final KernelFiles files;
    private final KernelDevices devices;
    private final InetAddress address;
    private final Links links;
    private final ExecutorService writes = thread("kernel-writes");
    private final ExecutorService answers = thread("kernel-answers");
    private final ExecutorService listener = thread("kernel-events");
    /** A thread for each read, since one disk may hang while another works. */
    private final ExecutorService disks =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("kernel-disk").factory());
    /** The lockspaces whose latest read has failed. */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    /** The rest of dlmd. Any thread may call these. */
    public interface Links {
        /** Queues an event for the controller. */
        void post(KernelEvent event);

        /** Sends to all controllers of an epoch. */
        void say(long epoch, KernelMessage message);

        /** Stores the status for the commands. */
        void publish(KernelStatus status);

        /** Ends dlmd at once. */
        void abort(String why);
    }

    private KernelShell(KernelFiles files, KernelDevices devices, InetAddress address, Links links) {
        this.files = files;
        this.devices = devices;
        this.address = address;
        this.links = links;
    }

    /**
     * Takes control of a kernel that has no lockspace. Its events wait until {@link #listen}.
     *
     * @throws IOException with one line that has the remedy
     */
    public static KernelShell open(Path root, String cluster, NodeId self, InetAddress address, Links links)
            throws IOException, InterruptedException {
        requireKernel(System.getProperty("os.version"));
        var files = new KernelFiles(root);
        KernelPrograms.loadModule(files);
        if (KernelPrograms.otherControllerRuns()) {
            throw new IOException("dlm_controld controls the kernel's lock manager; unmount GFS2 on all nodes, and"
                    + " remove that program");
        }
        var unfiltered = KernelPrograms.filterPort(List.of(address));
        if (unfiltered.isPresent()) {
            throw new IOException("cannot keep other programs from TCP port " + KernelLocking.PORT + " ("
                    + unfiltered.get() + "); install nftables");
        }
        files.failWaitingMounts();
        var devices = new KernelDevices(root);
        try {
            files.configure(cluster, self, address);
        } catch (IOException failed) {
            devices.close();
            throw failed;
        }
        return new KernelShell(files, devices, address, links);
    }

    /** Fails for a release of Linux, as uname prints it, that is too old. */
    static void requireKernel(String release) throws IOException {
        if (Version.parse(release.replaceFirst("^(\\d+\\.\\d+).*", "$1")).compareTo(LOWEST_KERNEL) < 0) {
            throw new IOException("Linux " + release + " loses the lock manager's messages when a partition heals;"
                    + " boot Linux " + LOWEST_KERNEL + " or later");
        }
    }

    /** Begins to pass on the kernel's events. */
    public void listen() {
        Consumer<KernelEvent> events = links::post;
        listener.execute(() -> guarded(() -> devices.listen(events)));
    }

    /** Returns at once. */
    public void carryOut(KernelEffect.ForShell effect) {
        switch (effect) {
            case KernelEffect.Queued queued -> writes.execute(() -> inTime(queued));
            case KernelEffect.AnswerRange(var answer) -> answers.execute(() -> guarded(() -> devices.answer(answer)));
            case KernelEffect.TestPort test -> Thread.ofPlatform().daemon().name("kernel-port-" + test.peer())
                    .start(() -> links.post(
                            new KernelEvent.PortTested(test.number(), test.peer(), connects(test.address()))));
            case KernelEffect.ReadDisk order -> disks.execute(() -> links.post(readDisk(order)));
            case KernelEffect.Publish(var status) -> links.publish(status);
            case KernelEffect.Log(boolean warning, var line) -> (warning ? LOG.atWarn() : LOG.atInfo()).log(line);
            case KernelEffect.Abort(var why) -> links.abort(why);
        }
    }

    private void inTime(KernelEffect.Queued effect) {
        var done = new CompletableFuture<Boolean>().completeOnTimeout(false, WRITE_LIMIT.toSeconds(), TimeUnit.SECONDS);
        var _ = done.thenAccept(ended -> {
            if (!ended) {
                links.abort("the kernel has blocked " + effect + " for " + WRITE_LIMIT.toSeconds() + " s");
            }
        });
        guarded(() -> write(effect));
        done.complete(true);
    }

    private void write(KernelEffect.Queued effect) throws IOException, InterruptedException {
        switch (effect) {
            case KernelEffect.FilterPort(var nodes) -> KernelPrograms.filterPort(nodes.stream()
                    .map(InetAddress::ofLiteral).toList()).ifPresent(why -> LOG.warn(
                            "cannot admit new members to TCP port {}: {}", KernelLocking.PORT, why));
            case KernelEffect.AddPeer(var node, var peer) -> files.addPeer(node, InetAddress.ofLiteral(peer));
            case KernelEffect.RemovePeer(var node) -> files.removePeer(node);
            case KernelEffect.Identify(var lockspace, int id) -> files.identify(lockspace, id);
            case KernelEffect.Stop(var lockspace) -> files.stop(lockspace);
            case KernelEffect.ResetConnections() -> KernelPrograms.resetConnections().ifPresent(why ->
                    LOG.warn("cannot reset the kernel's connections, so GFS2 may need two more minutes: {}", why));
            case KernelEffect.Start start -> files.start(start);
            case KernelEffect.Forget(var lockspace) -> files.forget(lockspace);
            case KernelEffect.Answer(var lockspace, var verdict) -> files.answer(lockspace, verdict);
            case KernelEffect.ReadRecovery order -> links.post(files.readRecovery(order));
            case KernelEffect.Say(long epoch, var message) -> links.say(epoch, message);
            case KernelEffect.Confirm(var then) -> links.post(then);
        }
    }

    private KernelEvent readDisk(KernelEffect.ReadDisk order) {
        try {
            var read = files.readDisk(order);
            unreadable.remove(order.lockspace());
            return read;
        } catch (IOException | RuntimeException failed) {
            if (unreadable.add(order.lockspace())) {
                LOG.warn("cannot read the disk of {}: {}", order.lockspace(), failed.toString());
            }
            return new KernelEvent.DiskRead(order.lockspace(), order.mount(), false, 0);
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** After a failure the kernel's state is unknown, and no later order may rely on it. */
    private void guarded(Work work) {
        try {
            work.run();
        } catch (IOException | InterruptedException | RuntimeException | Error failed) {
            writes.shutdownNow();
            links.abort("lost control of the kernel's lock manager: " + failed);
        }
    }

    private boolean connects(String peer) {
        try {
            return PortProbe.isOpen(address, InetAddress.ofLiteral(peer), KernelLocking.PORT);
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    private static ExecutorService thread(String name) {
        return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
    }

    /** Finishes the queued writes, and gives up the kernel. No effect may follow. */
    @Override
    public void close() {
        devices.endListening();
        try {
            if (hasEnded(listener) && hasEnded(writes) && hasEnded(answers)) {
                devices.close();
                if (!files.hasLockspace()) {
                    files.clear();
                    KernelPrograms.removePortFilter();
                }
            }
        } catch (IOException failed) {
            LOG.warn("cannot remove the cluster's addresses from the kernel: {}", failed.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean hasEnded(ExecutorService thread) throws InterruptedException {
        thread.shutdown();
        return thread.awaitTermination(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
