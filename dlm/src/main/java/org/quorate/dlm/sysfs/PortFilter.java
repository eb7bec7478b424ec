package org.quorate.dlm.sysfs;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.config.KernelLocking;

/**
 * The table of nftables that keeps all but the nodes' kernels from the kernel's port, which authenticates nobody. A
 * sender's programs are told from its kernel by a mark, which does not travel, so each node filters what it sends.
 */
final class PortFilter {
    /** The mark of the kernel's sockets. It avoids the bits by which container networks and VPNs route. */
    static final int MARK = 0x49;

    /** The commands that remove the table, if it exists. */
    static final String REMOVAL = """
            table inet quorate_gfs2
            delete table inet quorate_gfs2
            """;

    /** The hooks lie outside "input", so that the table never passes for the machine's firewall. */
    private static final String TABLE = """
            table inet quorate_gfs2 {
                set nodes4 { type ipv4_addr; }
                set nodes6 { type ipv6_addr; }
                chain arriving {
                    type filter hook prerouting priority filter
                    %1$s ip daddr @nodes4 ip saddr != @nodes4 drop
                    %1$s ip6 daddr @nodes6 ip6 saddr != @nodes6 drop
                }
                chain leaving {
                    type filter hook postrouting priority filter
                    %1$s ip daddr @nodes4 meta mark & 0xff != %2$d drop
                    %1$s ip6 daddr @nodes6 meta mark & 0xff != %2$d drop
                }
            }
            """.formatted("tcp dport " + KernelLocking.PORT + " tcp flags & (syn | ack) == syn", MARK);

    private PortFilter() {}

    /** The commands that replace the table at once. */
    static String rules(List<InetAddress> nodes) {
        return REMOVAL + TABLE + nodes.stream().map(node -> "add element inet quorate_gfs2 nodes"
                + (node instanceof Inet4Address ? 4 : 6) + " { " + node.getHostAddress().replaceFirst("%.*", "")
                + " }\n").collect(Collectors.joining());
    }
}
