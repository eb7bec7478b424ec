package org.quorate.config.exclusive;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The types, devices and options with which several nodes may mount one file system. */
public final class Mounts {
    /** The types that {@code clusterfs} mounts. Its agent checks the superblock against the same list. */
    public static final List<String> CLUSTER_TYPES = List.of("gfs2", "ocfs2", "gfs");
    /** The types that {@code netfs} mounts. */
    public static final List<String> NETWORK_TYPES = List.of("nfs", "nfs4", "cifs");

    /** Further types that never own a block device. Lustre is not among them, because its servers mount one. */
    private static final Set<String> OTHER_SHARED_TYPES = Set.of("smbfs", "ceph", "cvfs", "glusterfs", "gpfs", "tmpfs");
    private static final Pattern REMOTE_DEVICE = Pattern.compile("(?!LABEL=|-L)[^/]+:/.*|//+(?!dev/)[^/].*");
    /** Options that turn the locks of GFS or OCFS2 off, or mount something else than the device's file system. */
    private static final Pattern WITHOUT_LOCKS = Pattern.compile("lock_nolock|lockproto=(?!lock_(dlm|gulm)$).*"
            + "|localcaching|nocluster|r?bind|move|loop(=.*)?|offset=.*");
    private static final Pattern MAPPED_VOLUME = Pattern.compile("/dev/mapper/([^/]*?[^/-])-([^/-][^/]*)");

    private Mounts() {}

    /** The first of these mount options with which a cluster file system is not protected by its locks. */
    public static Optional<String> optionWithoutLocks(String options) {
        return split(options).filter(WITHOUT_LOCKS.asMatchPredicate()).findFirst();
    }

    /** Whether these mount options keep the locks of {@code flock} and {@code fcntl} within each node. */
    public static boolean hasLocalFileLocks(String options) {
        return split(options).anyMatch("localflocks"::equals);
    }

    /** Whether the kernel gives this name in the order in which it finds disks, so that it differs between boots. */
    public static boolean isKernelName(String device) {
        return device.matches("/dev/((sd|vd|xvd|hd)[a-z]+\\d*|(nvme\\d+n|loop|nbd|rbd|dm-)\\d+(p\\d+)?)");
    }

    /** Whether this is a cluster file system with its locks in use. */
    static boolean hasClusterLocks(String type, String options) {
        return CLUSTER_TYPES.contains(type) && optionWithoutLocks(options).isEmpty();
    }

    /** Whether the OCF agent Filesystem mounts something that several nodes may have. */
    static boolean isShared(String type, String device, String options) {
        if (CLUSTER_TYPES.contains(type)) {
            return hasClusterLocks(type, options);
        }
        // With the type none, the agent lets mount(8) detect the type, unless it binds a directory.
        boolean bound = type.equals("none") && split(options).anyMatch(option -> option.matches("r?bind"));
        return bound || NETWORK_TYPES.contains(type) || OTHER_SHARED_TYPES.contains(type)
                || REMOTE_DEVICE.matcher(device).matches();
    }

    /** One spelling for the names of a device that the text alone shows to be the same. */
    static String device(String written) {
        String device = ExclusiveObject.path(written.strip()).replace("\"", "")
                .replaceFirst("^(-L\\s*|/dev/disk/by-label/)", "LABEL=")
                .replaceFirst("^(-U\\s*|/dev/disk/by-uuid/)", "UUID=");
        var volume = MAPPED_VOLUME.matcher(device);
        if (volume.matches()) {
            return ("/dev/" + volume.group(1) + "/" + volume.group(2)).replace("--", "-");
        }
        if (device.isEmpty() || device.startsWith("/") || device.contains("=")) {
            return device;
        }
        return (device.matches("\\p{XDigit}{8}(-\\p{XDigit}+){4}") ? "UUID=" : "LABEL=") + device;
    }

    private static Stream<String> split(String options) {
        return Stream.of(options.replace("\"", "").split("[,\\s]+"));
    }
}
