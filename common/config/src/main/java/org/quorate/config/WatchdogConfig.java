package org.quorate.config;

import java.time.Duration;
import java.util.Optional;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/**
 * Self-fencing by a watchdog device: the attributes {@code watchdog} and {@code watchdog_timeout} of
 * {@code fence_daemon}.
 *
 * @param device  the absolute path of the device
 * @param timeout the time from the last feed to the reset; the driver may round it
 * @param lease   how long a node goes on feeding after a majority last confirmed it: the token timeout
 */
public record WatchdogConfig(String device, Duration timeout, Duration lease) {
    /** The longest timeout to which a driver may raise a shorter one. More is for the administrator to choose. */
    public static final Duration LONGEST_ROUNDED = Duration.ofSeconds(10);

    /** The watchdog of a cluster; empty unless {@code fence_daemon} names a device. */
    public static Optional<WatchdogConfig> of(ClusterConfig config) {
        var daemon = Section.of(config.root(), new Problems()).child("fence_daemon");
        return read(daemon, config.totem().token(), false);
    }

    /**
     * Reads the section, and reports what is wrong with it.
     *
     * @param undecided whether both nodes of a split pair would keep feeding, since no disk decides between them
     */
    public static Optional<WatchdogConfig> read(Section daemon, Duration token, boolean undecided) {
        var timeout = SchemaSection.of(daemon).time("watchdog_timeout");
        var device = daemon.text("watchdog");
        if (device.filter(path -> !path.startsWith("/") || !path.equals(path.strip())).isPresent()) {
            daemon.error("watchdog-path", "watchdog must be the path of a device", "set watchdog=\"/dev/watchdog\"");
        }
        if (device.isPresent() && undecided) {
            daemon.error("watchdog-two-node", "a watchdog cannot decide between two nodes with two_node",
                    "remove two_node, and add an arbiter or a quorum disk as the third vote; or fence both"
                            + " nodes by fence_scsi, with an <unfence>");
        }
        return device.map(path -> new WatchdogConfig(path, timeout, token));
    }

    /** Whether the watchdog is on, and some node has no other way of being fenced. */
    public static boolean isReliedOn(ClusterConfig config) {
        return of(config).isPresent() && config.nodes().stream().anyMatch(node -> !node.hasMethod());
    }
}
