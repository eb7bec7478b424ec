package org.quorate.qdisk.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The quorum disk of a running node: carries out its cycles and repairs the header. For one thread. */
public final class SharedDisk implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedDisk.class);

    private final DiskHeader header;
    /** Changes with {@code device}; any thread may read it. */
    private volatile Path path;
    private BlockDevice device;
    /** The last block that was written completely. */
    private Optional<StatusBlock> lastWritten = Optional.empty();
    private Duration lastCycle = Duration.ZERO;
    private long totalNanos;
    private long cycles;

    private SharedDisk(Path path, BlockDevice device, DiskHeader header) {
        this.path = path;
        this.device = device;
        this.header = header;
    }

    /**
     * Opens the disk for a cluster, which becomes its owner if it has none.
     *
     * @throws IOException with one line for the administrator, if this cluster cannot use it; nothing is written then
     */
    public static SharedDisk open(Path path, String cluster) throws IOException {
        var device = BlockDevice.open(path, true);
        try {
            var header = usableHeader(path, device.read(), cluster);
            if (header.cluster().isEmpty()) {
                device.writeBoth(0, header.ownedBy(cluster).encode());
            }
            return new SharedDisk(path, device, header.ownedBy(cluster));
        } catch (IOException unusable) {
            device.close();
            throw unusable;
        }
    }

    private static DiskHeader usableHeader(Path path, DiskContents contents, String cluster) throws IOException {
        var header = contents.header().orElseThrow(() -> new IOException("Specified partition " + path
                + " does not have a qdisk label; " + contents.foreignData()
                        .map(data -> "it holds " + data + ", so name another device")
                        .orElse("create one with mkqdisk -c " + path + " -l LABEL")));
        if (header.version() == DiskHeader.RHCS) {
            throw new IOException(path + " is a quorum disk of Red Hat Cluster Suite; once no node of that cluster"
                    + " uses it, convert it with mkqdisk -c " + path + " -l " + header.label());
        }
        if (header.version() != DiskHeader.VERSION) {
            throw new IOException(path + " has format " + header.version() + " of a newer release; upgrade this node");
        }
        if (header.isForeignTo(cluster)) {
            throw new IOException(path + " belongs to cluster " + header.cluster() + ", not to " + cluster
                    + "; give each cluster its own quorum disk");
        }
        return header;
    }

    /** Where the disk is. */
    public Path path() {
        return path;
    }

    /** Its label. */
    public String label() {
        return header.label();
    }

    /** Writes a block, if any, and then reads all. Writes nothing to a device that has been put to another use. */
    public QdiskEvent.DiskRead cycle(Optional<StatusBlock> write, RecordArea area) throws IOException {
        long start = System.nanoTime();
        if (write.isPresent()) {
            if (!device.startsWith(header)) {
                readAndRepair();
            }
            var average = Duration.ofNanos(totalNanos / Math.max(1, cycles));
            var stored = new StoredBlock(write.get(), Instant.now(), lastCycle, average);
            device.writeBoth(write.get().node().number(), stored.encode(header.id(), area));
            lastWritten = write;
        }
        var blocks = new TreeMap<NodeId, StatusBlock>();
        var contents = readAndRepair();
        contents.blocks().forEach((node, stored) -> blocks.put(node, stored.status()));
        lastCycle = Duration.ofNanos(System.nanoTime() - start);
        totalNanos += lastCycle.toNanos();
        cycles++;
        return new QdiskEvent.DiskRead(blocks, contents.areas());
    }

    /**
     * A test for this very disk under any name. A snapshot or clone has the same header, but lacks the latest write.
     * Any thread may use the result.
     */
    Predicate<DeviceScan.Found> identity() {
        var written = lastWritten;
        return found -> found.header().equals(header) && written.map(block -> found.blocks().containsKey(block.node())
                && found.blocks().get(block.node()).status().counter() >= block.counter()).orElse(true);
    }

    /** Goes on through another device, and returns the former one for the caller to close. */
    BlockDevice moveTo(Path newPath, BlockDevice newDevice) {
        var former = device;
        path = newPath;
        device = newDevice;
        return former;
    }

    private DiskContents readAndRepair() throws IOException {
        var contents = device.read();
        if (!contents.header().equals(Optional.of(header))) {
            throw new IOException(path + " has been overwritten; check it with mkqdisk -L, then restart qdiskd");
        }
        for (int copy : contents.staleHeaders()) {
            device.write(copy, 0, header.encode());
            LOG.warn("{}: repaired copy {} of the header from the other", path, copy + 1);
        }
        return contents;
    }

    @Override
    public void close() throws IOException {
        device.close();
    }
}
