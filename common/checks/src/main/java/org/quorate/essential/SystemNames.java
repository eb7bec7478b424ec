package org.quorate.essential;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.system.InitLayout;

/** The directories, units and init scripts that are essential on every node. ocf-shellfuncs has the same lists. */
public final class SystemNames {
    /** A mount on one of these hides the operating system, the cluster's own files, or root's keys for ssh. */
    public static final List<String> DIRECTORIES = List.of("/", "/usr", "/var", "/etc", "/boot", "/boot/efi", "/bin",
            "/sbin", "/lib", "/lib64", "/dev", "/proc", "/sys", "/run", "/usr/bin", "/usr/sbin", "/usr/lib",
            "/usr/lib64", "/usr/share", "/var/lib", "/var/log", "/var/run", "/etc/cluster", "/run/cluster",
            "/var/run/cluster", "/var/lib/cluster", "/var/log/cluster", "/usr/lib/quorate", "/usr/share/cluster",
            "/root");
    /** Without a suffix. luci and the arbiter are absent: no node needs them locally, so they may fail over. */
    public static final List<String> CLUSTER_UNITS = List.of("ccsd", "cman", "cmand", "dlm", "dlmd", "fenced",
            "qdiskd", "rgmanager", "ricci", "quorate", "quorate-rejoin", "quorate-services", "fence_check");
    /** Without a suffix. */
    public static final List<String> SYSTEM_UNITS = List.of("dbus", "dbus-broker", "udev", "systemd-udevd",
            "systemd-journald", "systemd-logind", "systemd-networkd", "network", "networking", "network-online",
            "network-manager", "NetworkManager", "sysinit", "basic", "local-fs", "multi-user", "graphical", "default",
            "rescue", "emergency", "shutdown", "reboot", "halt", "poweroff");

    private static final Pattern INIT_SCRIPT =
            Pattern.compile("(?:" + InitLayout.SCRIPTS + "|" + InitLayout.RUN_LEVELS + "[SK]\\d\\d)([^/]+)");
    private static final Pattern UNIT = Pattern.compile("(.+)\\.(?:service|socket|target|timer)");

    private SystemNames() {}

    /** Whose a claim is by its name alone; the words complete "it is". */
    static Optional<String> whose(Claim claim) {
        return switch (claim.kind()) {
            case MOUNT_POINT -> Optional.of("a system directory of every node")
                    .filter(_ -> DIRECTORIES.contains(claim.value()));
            case UNIT, SCRIPT -> program(claim).flatMap(SystemNames::whoseProgram)
                    .or(() -> Optional.of("the mount of a system directory of every node")
                            .filter(_ -> isSystemMount(claim.value())));
            case ADDRESS, DEVICE, VOLUME_GROUP -> Optional.empty();
        };
    }

    private static Optional<String> whoseProgram(String name) {
        if (CLUSTER_UNITS.contains(name)) {
            return Optional.of("a part of the cluster software on every node");
        }
        return Optional.of("a part of the operating system of every node").filter(_ -> SYSTEM_UNITS.contains(name));
    }

    /** systemd names a mount unit after its path, with a dash for each slash. */
    private static boolean isSystemMount(String unit) {
        return unit.endsWith(".mount")
                && DIRECTORIES.contains(("/" + unit.replaceFirst("-?\\.mount$", "")).replace('-', '/'));
    }

    /** Whether it is the SSH server. A node survives without it, but its administrator is locked out. */
    public static boolean isSsh(Claim claim) {
        return program(claim).filter(List.of("ssh", "sshd")::contains).isPresent();
    }

    private static Optional<String> program(Claim claim) {
        var name = (claim.kind() == Claim.Kind.UNIT ? UNIT : INIT_SCRIPT).matcher(claim.value());
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }
}
