package org.quorate.margin;

import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;

/** The time limits that a cluster.conf puts on the silence of a member, and on the cycles of its quorum disk. */
public record MembershipLimits(ClusterConfig config) {
    /** The limit of a silence or of cycles; {@link Limit#GONE} if the file lacks that node, disk or arbiter. */
    public Limit of(Timed timed) {
        if (config.node(timed.subject()).isEmpty()) {
            return Limit.GONE;
        }
        return timed.kind() == Timed.Kind.SILENCE ? ofToken(config.totem().token().toMillis())
                : QuorumDiskConfig.of(config).filter(disk -> kindOf(disk) == timed.kind()).map(MembershipLimits::of)
                        .orElse(Limit.GONE);
    }

    /** The token timeout as a limit. */
    public static Limit ofToken(long millis) {
        return new Limit(millis, "token");
    }

    /** The limit of the cycles on a disk or an arbiter. */
    public static Limit of(QuorumDiskConfig disk) {
        return new Limit(disk.timing().timeout().toMillis(), "tko", disk.timing().interval().toMillis());
    }

    /** Whether the cycles are those of a disk or of an arbiter. */
    public static Timed.Kind kindOf(QuorumDiskConfig disk) {
        return disk.arbiter().isPresent() ? Timed.Kind.ARBITER : Timed.Kind.DISK;
    }
}
