package org.quorate.essential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.system.ChildProcess;

/** The block devices that hold a machine's system directories or its swap space, and all devices below those. */
final class SystemDisks {
    private static final Duration BLKID_LIMIT = Duration.ofSeconds(5);
    private static final int FILE_TYPE = 0xF000;
    private static final int BLOCK_DEVICE = 0x6000;

    private final MountView mounts;
    /** What each device holds, such as {@code /var}, by its MAJOR:MINOR. */
    private final Map<String, String> byNumber = new HashMap<>();
    /** The same by the kernel's path for it. */
    private final Map<String, String> byPath = new LinkedHashMap<>();
    /** The same by its other names, and for its volume group. */
    private final Map<Claim, String> byName = new HashMap<>();
    /** Whether {@link #byName} has the labels and UUIDs. They cost a process, so they are read on demand. */
    private boolean tagsRead;

    SystemDisks(MountView mounts) {
        this.mounts = mounts;
        for (String directory : SystemNames.DIRECTORIES) {
            mounts.holder(mounts.resolve(Path.of(directory))).ifPresent(mount -> add(mount, directory));
        }
        MountView.table(mounts.root().resolve("proc/swaps")).flatMap(fields -> Claim.absolute(fields.getFirst())
                .stream()).forEach(swap -> numberOf(swap).ifPresentOrElse(number -> add(number, "the swap space"),
                        () -> mounts.holder(swap).ifPresent(mount -> add(mount, "the swap space"))));
    }

    /** What a device or a volume group holds, if it is one of these. */
    Optional<String> content(Claim claim) {
        var path = Claim.absolute(claim.value());
        if (claim.kind() == Claim.Kind.DEVICE && path.isEmpty() && !tagsRead) {
            readTags();
        }
        return Optional.ofNullable(byName.get(claim)).or(() -> path.flatMap(this::numberOf).map(byNumber::get));
    }

    /** btrfs numbers its mounts itself, so its device is found by name. */
    private void add(MountView.Mount mount, String content) {
        Optional.of(mount.number()).filter(number -> !number.startsWith("0:"))
                .or(() -> Claim.absolute(mount.source()).flatMap(this::numberOf))
                .ifPresent(number -> add(number, content));
    }

    private void add(String number, String content) {
        if (number.isEmpty() || byNumber.putIfAbsent(number, content) != null) {
            return;
        }
        try {
            var device = mounts.root().resolve("sys/dev/block").resolve(number).toRealPath();
            byPath.put("/dev/" + device.getFileName(), content);
            byName.put(Claim.device("/dev/" + device.getFileName()), content);
            addMapped(device, content);
            for (var lower : below(device)) {
                add(MountView.text(lower.resolve("dev")), content);
            }
        } catch (IOException withoutSysfs) {
            byName.putIfAbsent(Claim.device("/dev/block/" + number), content);
        }
    }

    private void addMapped(Path device, String content) {
        String name = MountView.text(device.resolve("dm/name"));
        if (name.isEmpty()) {
            return;
        }
        byName.put(Claim.device("/dev/mapper/" + name), content);
        if (MountView.text(device.resolve("dm/uuid")).startsWith("LVM-")) {
            // A single dash separates the group from the volume, and those within a name are doubled.
            String group = name.replace("--", "/").split("-", 2)[0].replace('/', '-');
            byName.putIfAbsent(new Claim(Claim.Kind.VOLUME_GROUP, group), content);
        }
    }

    /** The disk of a partition, or the devices of which a volume or an array is made. */
    private static List<Path> below(Path device) throws IOException {
        if (Files.exists(device.resolve("partition"))) {
            return List.of(device.resolve(".."));
        }
        if (!Files.isDirectory(device.resolve("slaves"))) {
            return List.of();
        }
        try (var slaves = Files.list(device.resolve("slaves"))) {
            return slaves.toList();
        }
    }

    private Optional<String> numberOf(Path name) {
        var device = mounts.resolve(name);
        try {
            if (mounts.isSafe(device)) {
                var status = Files.readAttributes(mounts.at(device), "unix:mode,rdev");
                if (((Integer) status.get("mode") & FILE_TYPE) == BLOCK_DEVICE) {
                    return Optional.of(number((Long) status.get("rdev")));
                }
            }
            return Optional.empty();
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    /** The layout of dev_t on Linux; see makedev(3). */
    private static String number(long device) {
        return ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
    }

    /** Asks blkid about these devices only: a search for a label would read every disk, including a dead one. */
    private void readTags() {
        tagsRead = true;
        String content = "";
        for (String line : blkid()) {
            if (line.startsWith("DEVNAME=")) {
                var device = Claim.device(line.substring("DEVNAME=".length()));
                content = byName.getOrDefault(device, "the system");
            } else if (line.matches("(PART)?(LABEL|UUID)=.+")) {
                String tag = line.replaceAll("\\\\(.)", "$1");
                byName.putIfAbsent(Claim.device(tag), content);
                // The agents also take a bare label or UUID.
                byName.putIfAbsent(Claim.device(tag.replaceFirst("^(LABEL|UUID)=", "")), content);
            }
        }
    }

    private List<String> blkid() {
        var program = Stream.of("usr/sbin/blkid", "sbin/blkid").map(mounts.root()::resolve)
                .filter(Files::isExecutable).findFirst();
        if (program.isEmpty() || byPath.isEmpty()) {
            return List.of();
        }
        var command = new ArrayList<>(List.of(program.get().toString(), "-o", "export"));
        command.addAll(byPath.keySet());
        try {
            // Its few lines fit into the pipe, so they can be read after it has ended.
            var child = ChildProcess.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
            return child.await(BLKID_LIMIT).isEmpty() ? List.of()
                    : new String(child.process().getInputStream().readAllBytes(), UTF_8).lines().toList();
        } catch (IOException unusable) {
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
