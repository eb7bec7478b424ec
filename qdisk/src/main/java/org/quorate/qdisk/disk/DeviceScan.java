package org.quorate.qdisk.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeId;
import org.quorate.system.Paths;

/**
 * The quorum disks among this machine's block devices.
 *
 * @param disks      in the order of their names
 * @param unanswered devices that did not answer in time
 * @param errors     one line for each device that could hold a quorum disk but could not be read
 */
public record DeviceScan(List<Found> disks, List<Path> unanswered, List<String> errors) {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int DEFAULT_SECTOR_BYTES = 512;
    private static final int ERRORS_SHOWN = 3;
    private static final String SYSFS = "sys/class/block";

    /** A quorum disk. */
    public record Found(Path path, DiskHeader header, SortedMap<NodeId, StoredBlock> blocks) {}

    /** A series of scans, for one thread. A device is not asked again while an earlier read of it hangs. */
    public static final class Scanner {
        private final Paths paths;
        private final Function<Path, Optional<Found>> prober;
        private final Duration limit;
        /** The latest read of each device. */
        private final Map<Path, CompletableFuture<Optional<Found>>> reads = new HashMap<>();

        /** Reads nothing yet. */
        public Scanner(Paths paths) {
            this(paths, DeviceScan::probe, LIMIT);
        }

        Scanner(Paths paths, Function<Path, Optional<Found>> prober, Duration limit) {
            this.paths = paths;
            this.prober = prober;
            this.limit = limit;
        }

        /** Reads all devices in parallel, so that one that hangs hides no other. */
        public DeviceScan scan() {
            reads.values().removeIf(CompletableFuture::isDone);
            var probes = new TreeMap<Path, CompletableFuture<Optional<Found>>>();
            for (var entry : list(paths.at(SYSFS))) {
                if (!isHeld(entry)) {
                    var device = paths.at("dev").resolve(entry.getFileName().toString().replace('!', '/'));
                    var read = reads.computeIfAbsent(device, _ -> CompletableFuture.supplyAsync(
                            () -> prober.apply(device), Thread.ofPlatform().daemon().name("probe")::start));
                    probes.put(device, read.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS));
                }
            }
            var disks = new ArrayList<Found>();
            var unanswered = new ArrayList<Path>();
            var errors = new ArrayList<String>();
            probes.forEach((device, probe) -> {
                try {
                    probe.join().ifPresent(disks::add);
                } catch (CompletionException failed) {
                    switch (failed.getCause()) {
                        case TimeoutException _ -> unanswered.add(device);
                        case UncheckedIOException unreadable -> errors.add(unreadable.getCause().getMessage());
                        case Throwable other -> errors.add(device + ": " + other);
                    }
                }
            });
            return new DeviceScan(disks, unanswered, errors);
        }
    }

    /** Scans once. */
    public static DeviceScan of(Paths paths) {
        return new Scanner(paths).scan();
    }

    /** Scans only this device or file. */
    public static DeviceScan of(Path path) {
        try {
            return new DeviceScan(read(path).stream().toList(), List.of(), List.of());
        } catch (IOException unreadable) {
            return new DeviceScan(List.of(), List.of(), List.of(unreadable.getMessage()));
        }
    }

    private static Optional<Found> probe(Path path) {
        try {
            return read(path);
        } catch (BlockDevice.Unsuitable _) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Optional<Found> read(Path path) throws IOException {
        try (var device = BlockDevice.open(path, false)) {
            var contents = device.read();
            return contents.header().map(header -> new Found(path, header, contents.blocks()));
        }
    }

    /** Whether another device has claimed this one or the disk that it is a partition of, as multipath does. */
    public static boolean isHeld(Paths paths, Path device) {
        return isHeld(paths.at(SYSFS).resolve(device.getFileName()));
    }

    /** A path of a multipath device has that device as its holder, and must be used only through it. */
    private static boolean isHeld(Path entry) {
        return !list(entry.resolve("holders")).isEmpty()
                || Files.exists(entry.resolve("partition")) && !list(entry.resolve("../holders")).isEmpty();
    }

    /** The first errors in brackets, for a message that no disk was found; empty if there were none. */
    public String errorsText() {
        return errors.stream().limit(ERRORS_SHOWN).map(error -> " (" + error + ")").collect(Collectors.joining());
    }

    /** The disks with this label. */
    public List<Found> labelled(String label) {
        return disks.stream().filter(disk -> disk.header().label().equals(label)).toList();
    }

    /**
     * The one disk with this label.
     *
     * @throws IOException with one line for the administrator, if there is none or more than one
     */
    public Path only(String label) throws IOException {
        var matches = labelled(label).stream().map(Found::path).toList();
        if (matches.isEmpty()) {
            throw new IOException("Unable to match label '" + label + "' to any device"
                    + (unanswered.isEmpty() ? "" : " (no answer from " + unanswered + ")") + errorsText()
                    + "; list the disks with mkqdisk -L, or create one with mkqdisk -c DEVICE -l " + label);
        }
        if (matches.size() > 1) {
            throw new IOException(matches.size() + " matches found for label '" + label
                    + "'; please use 'device=' instead! " + matches);
        }
        return matches.getFirst();
    }

    /** The links to a device that udev has made, followed by the device itself. */
    public static List<Path> names(Paths paths, Path device) {
        var folders = new ArrayList<>(List.of(paths.at("dev/block"), paths.at("dev/mapper")));
        folders.addAll(list(paths.at("dev/disk")));
        var links = folders.stream().flatMap(folder -> list(folder).stream())
                .filter(link -> !link.equals(device) && isSameDevice(link, device)).sorted();
        return Stream.concat(links, Stream.of(device)).toList();
    }

    /** Whether two paths lead to one device. */
    public static boolean isSameDevice(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException dangling) {
            return false;
        }
    }

    /** The kernel's sector size of a device; 512 for a file. */
    public static int sectorBytes(Paths paths, Path device) {
        try {
            var entry = paths.at(SYSFS).resolve(device.toRealPath().getFileName()).toRealPath();
            var disk = Files.exists(entry.resolve("partition")) ? entry.getParent() : entry;
            return Integer.parseInt(Files.readString(disk.resolve("queue/logical_block_size")).strip());
        } catch (IOException noDevice) {
            return DEFAULT_SECTOR_BYTES;
        }
    }

    private static List<Path> list(Path folder) {
        try (var entries = Files.list(folder)) {
            return entries.toList();
        } catch (IOException absent) {
            return List.of();
        }
    }
}
