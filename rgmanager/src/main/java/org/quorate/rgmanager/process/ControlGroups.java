package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;

/**
 * This node's branch of the hierarchy of version 2, which has a group for each resource. Under systemd, the branch is
 * that of {@code quorate-services.service}. In rgmanager's own group, services would inherit its ban on swap.
 *
 * @param mount where the hierarchy is mounted
 */
record ControlGroups(Path mount, ControlGroup branch) {
    private static final String UNIT = "quorate-services.service";
    /** Not below /run/cluster, which people copy and delete. */
    private static final Path OWN_MOUNT = Path.of("/run/cluster-groups");
    private static final String FIRST_PID_NAMESPACE = "4026531836";
    private static final Pattern OF_A_RESOURCE =
            Pattern.compile("(?m)^0::.*/(quorate-services\\.service|quorate(\\.[\\w.]+)?)/[^/]+:");
    private static final Duration MOUNT_LIMIT = Duration.ofSeconds(10);
    private static final int LONGEST_COMPLAINT = 1024;
    private static final int MOUNT_POINT = 4;

    /**
     * Finds or creates the branch. Where no such hierarchy is mounted, as with version 1 alone, it mounts one.
     *
     * @throws IOException with the cause, if this node cannot give control groups
     */
    static ControlGroups open(Paths paths) throws IOException, InterruptedException {
        var mounted = mounted();
        Path mount = mounted.isPresent() ? mounted.get() : mountOwn();
        Path ofUnit = mount.resolve("system.slice").resolve(UNIT);
        Path branch = isWholeSystem(paths) && Files.isDirectory(ofUnit) ? ofUnit : mount.resolve(branchName(paths));
        if (!Files.isWritable(Files.isDirectory(branch) ? branch : mount)) {
            throw new IOException(mount + " is not writable");
        }
        return new ControlGroups(mount, new ControlGroup(Files.createDirectories(branch)));
    }

    private static Optional<Path> mounted() {
        return ProcFile.read(ProcFile.SELF, "mountinfo").lines().filter(line -> line.contains(" - cgroup2 "))
                .map(line -> Path.of(line.split(" ", -1)[MOUNT_POINT]))
                .filter(point -> Files.exists(point.resolve("cgroup.controllers"))).findFirst();
    }

    /** A mount from the machine's first cgroup namespace would reset the options of the whole hierarchy. */
    private static Path mountOwn() throws IOException, InterruptedException {
        var complaint = new CapturedOutput(LONGEST_COMPLAINT);
        var child = ChildProcess.start(new ProcessBuilder(List.of("unshare", "--cgroup", "mount", "-t", "cgroup2",
                "cgroup2", Files.createDirectories(OWN_MOUNT).toString())).redirectErrorStream(true));
        child.copyOutputTo(complaint);
        if (child.await(MOUNT_LIMIT).orElse(1) != 0) {
            throw new IOException("cgroup2 cannot be mounted: "
                    + complaint.text(StandardCharsets.UTF_8).lines().findFirst().orElse("mount hangs"));
        }
        return OWN_MOUNT;
    }

    private static boolean isWholeSystem(Paths paths) {
        return paths.root().getNameCount() == 0;
    }

    /** Nodes in containers, or below different roots, may see one hierarchy. */
    private static String branchName(Paths paths) {
        String namespace = ProcFile.namespace(ProcFile.SELF, "pid");
        if (!isWholeSystem(paths)) {
            return "quorate." + namespace + "." + Integer.toHexString(paths.root().toString().hashCode());
        }
        return namespace.equals(FIRST_PID_NAMESPACE) ? "quorate" : "quorate." + namespace;
    }

    /** Whether a process is in the group of any resource. */
    static boolean isOfAResource(long pid) {
        return OF_A_RESOURCE.matcher(ProcFile.read(pid, "cgroup")).find();
    }

    ControlGroup of(String resource) {
        return new ControlGroup(branch.folder().resolve(resource));
    }

    boolean isOfSystemd() {
        return branch.name().equals(UNIT);
    }

    /** Removes the groups that are empty, but not systemd's own. */
    void tidy() {
        branch.children().forEach(ControlGroup::remove);
        if (!isOfSystemd()) {
            branch.remove();
        }
    }
}
