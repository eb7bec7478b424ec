package org.quorate.dlm.sysfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.KernelLocking;
import org.quorate.dlm.kernel.KernelEffect;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelEvent.RecoveryStage;
import org.quorate.protocol.cman.NodeId;

/** The files in configfs and sysfs that control the kernel's lock manager. A write can block for seconds. */
public final class KernelFiles {
    /**
     * The bit of {@code recover_status} for a kernel that has rebuilt its locks, after all others have sent theirs.
     * Only the lowest member ever gets the next one. The first bit is set once all members have answered.
     */
    private static final int DLM_RS_DONE = 0x40;
    /** GFS2 panics after an error, and the default of many kernels is to stay dead then. */
    private static final int PANIC_SECONDS = 10;
    private static final Pattern JOURNALS_READ = Pattern.compile("(?m)^Journal Checked: +1$");

    private final Path configuration;
    private final Path cluster;
    private final Path lockspaces;
    private final Path fileSystems;
    private final Path blockDevices;
    private final Path panicTimeout;

    /** The files below a root directory. */
    public KernelFiles(Path root) {
        configuration = root.resolve("sys/kernel/config/dlm");
        cluster = configuration.resolve("cluster");
        lockspaces = root.resolve("sys/kernel/dlm");
        fileSystems = root.resolve("sys/fs/gfs2");
        blockDevices = root.resolve("dev/block");
        panicTimeout = root.resolve("proc/sys/kernel/panic");
    }

    /** Whether the module is loaded, and configfs is mounted. */
    boolean exist() {
        return Files.isDirectory(configuration);
    }

    boolean hasLockspace() throws IOException {
        return !directoriesIn(lockspaces).isEmpty();
    }

    /**
     * Fails if an earlier controller may have started a lockspace, since nobody can tell whether its locks have been
     * given away. A lockspace without a number has never been a member.
     */
    public void requireNoMember() throws IOException {
        for (var lockspace : directoriesIn(lockspaces)) {
            if (!Files.readString(lockspace.resolve("id")).strip().equals("0")) {
                throw new IOException("the kernel still has the lockspace " + lockspace.getFileName()
                        + " of an earlier controller; reboot this node");
            }
        }
    }

    /** Fails the mounts that an earlier controller has left unanswered. Their lockspaces vanish a moment later. */
    void failWaitingMounts() throws IOException {
        requireNoMember();
        for (var lockspace : directoriesIn(lockspaces)) {
            write(lockspace.resolve("event_done"), -KernelEffect.Verdict.CLOSING.errno());
        }
        if (hasLockspace()) {
            throw new IOException("a mount that an earlier dlmd left unanswered is still ending; try again in 10 s");
        }
    }

    /** Prepares a kernel that has no lockspace. From then on it accepts mounts. */
    void configure(String clusterName, NodeId self, InetAddress address) throws IOException {
        clear();
        makeDirectory(cluster);
        write(cluster.resolve("cluster_name"), clusterName.getBytes(UTF_8));
        // GFS2 then finds and replays journals by itself.
        write(cluster.resolve("recover_callbacks"), 1);
        // TCP
        write(cluster.resolve("protocol"), 0);
        write(cluster.resolve("tcp_port"), KernelLocking.PORT);
        // Each address that is added later inherits it.
        write(cluster.resolve("mark"), PortFilter.MARK);
        if (read(panicTimeout, 10) == 0) {
            write(panicTimeout, PANIC_SECONDS);
        }
        addPeer(self, address);
        write(peer(self).resolve("local"), 1);
    }

    /** Removes all lists and addresses from a kernel that has no lockspace. */
    void clear() throws IOException {
        for (var space : directoriesIn(cluster.resolve("spaces"))) {
            removeList(space);
        }
        for (var peer : directoriesIn(cluster.resolve("comms"))) {
            Files.delete(peer);
        }
    }

    void addPeer(NodeId node, InetAddress address) throws IOException {
        Files.createDirectory(peer(node));
        write(peer(node).resolve("nodeid"), node.number());
        write(peer(node).resolve("addr"), SocketAddresses.of(address, 0));
    }

    void removePeer(NodeId node) throws IOException {
        Files.delete(peer(node));
    }

    void identify(String lockspace, int id) throws IOException {
        write(control(lockspace, "id"), Integer.toUnsignedLong(id));
    }

    void stop(String lockspace) throws IOException {
        write(control(lockspace, "control"), 0);
    }

    void start(KernelEffect.Start start) throws IOException {
        var nodes = makeDirectory(space(start.lockspace())).resolve("nodes");
        for (var node : start.dropped()) {
            Files.delete(makeDirectory(nodes.resolve(node.toString())));
        }
        for (var node : start.members()) {
            var member = nodes.resolve(node.toString());
            if (!Files.isDirectory(member)) {
                write(Files.createDirectory(member).resolve("nodeid"), node.number());
            }
        }
        write(control(start.lockspace(), "control"), 1);
    }

    void forget(String lockspace) throws IOException {
        if (Files.isDirectory(space(lockspace))) {
            removeList(space(lockspace));
        }
    }

    void answer(String lockspace, KernelEffect.Verdict verdict) throws IOException {
        write(control(lockspace, "event_done"), -verdict.errno());
    }

    KernelEvent.RecoveryRead readRecovery(KernelEffect.ReadRecovery order) throws IOException {
        int status = read(control(order.lockspace(), "recover_status"), 16);
        var stage = status == 0 ? RecoveryStage.CONNECTING
                : (status & DLM_RS_DONE) == 0 ? RecoveryStage.REBUILDING
                : awaitsReplay(order.lockspace()) ? RecoveryStage.REPLAYING : RecoveryStage.DONE;
        return new KernelEvent.RecoveryRead(order.lockspace(), order.start(), stage,
                read(control(order.lockspace(), "recover_nodeid"), 10));
    }

    private boolean awaitsReplay(String lockspace) {
        try {
            var table = fileSystem(lockspace);
            return table.isPresent() && read(table.get().resolve("lock_module/block"), 10) != 0;
        } catch (IOException | UncheckedIOException | NumberFormatException gone) {
            return false;
        }
    }

    /** Blocks for as long as the disk hangs. It fails for a file system whose disk cannot be read. */
    KernelEvent.DiskRead readDisk(KernelEffect.ReadDisk order) throws IOException {
        var table = fileSystem(order.lockspace());
        if (table.isEmpty()) {
            return new KernelEvent.DiskRead(order.lockspace(), order.mount(), false, 0);
        }
        boolean mounted = hasReadJournals(table.get());
        int journals = Gfs2Disk.journals(blockDevices.resolve(Files.readString(table.get().resolve("id")).strip()));
        return new KernelEvent.DiskRead(order.lockspace(), order.mount(), true, mounted ? journals : 0);
    }

    /** Newer kernels refuse the file until the mount has ended. */
    private static boolean hasReadJournals(Path table) {
        try {
            return JOURNALS_READ.matcher(Files.readString(table.resolve("status"))).find();
        } catch (IOException mounting) {
            return false;
        }
    }

    /** GFS2 has its state under CLUSTER:NAME. Other users of a lockspace have none, nor has a mount that fails. */
    private Optional<Path> fileSystem(String lockspace) throws IOException {
        return directoriesIn(fileSystems).stream()
                .filter(table -> table.getFileName().toString().endsWith(":" + lockspace)).findFirst();
    }

    private Path peer(NodeId node) {
        return cluster.resolve("comms").resolve(node.toString());
    }

    private Path space(String lockspace) {
        return cluster.resolve("spaces").resolve(fileName(lockspace));
    }

    private Path control(String lockspace, String file) {
        return lockspaces.resolve(fileName(lockspace)).resolve(file);
    }

    /** A name has one character for each byte. Only a URI gives Java such bytes in every locale. */
    private static Path fileName(String lockspace) {
        return Path.of(URI.create("file:///" + HexFormat.of().withPrefix("%")
                .formatHex(lockspace.replace('/', '!').getBytes(ISO_8859_1)))).getFileName();
    }

    private static void removeList(Path space) throws IOException {
        for (var node : directoriesIn(space.resolve("nodes"))) {
            Files.delete(node);
        }
        Files.delete(space);
    }

    private static Path makeDirectory(Path path) throws IOException {
        return Files.isDirectory(path) ? path : Files.createDirectory(path);
    }

    private static List<Path> directoriesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static int read(Path file, int radix) throws IOException {
        // A file of /proc/sys answers only its first read, which Files.readString makes for one byte.
        return Integer.parseInt(Files.readAllLines(file).getFirst().strip(), radix);
    }

    private static void write(Path file, long number) throws IOException {
        write(file, Long.toString(number).getBytes(UTF_8));
    }

    private static void write(Path file, byte[] value) throws IOException {
        try {
            Files.write(file, value, StandardOpenOption.WRITE);
        } catch (IOException refused) {
            throw new IOException("cannot write " + file + ": " + refused.getMessage(), refused);
        }
    }
}
