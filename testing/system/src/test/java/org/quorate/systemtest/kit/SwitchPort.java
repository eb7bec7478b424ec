package org.quorate.systemtest.kit;

import java.io.IOException;

/**
 * The port of a host at the switch of link 1 or 2. The switches are bridges in the namespace of pid 1, which is the
 * first process of the {@link NamespaceHosts}.
 */
public record SwitchPort(Host host, int link) {
    /** What is wrong with a port. All but {@link #UNPLUGGED} leave the host its carrier. */
    public enum Fault {
        /** Nothing. */
        NONE("on", "on", "off"),
        /** Nothing reaches the host. */
        INBOUND("off", "off", "off"),
        /** Nothing leaves the host. */
        OUTBOUND("on", "off", "on"),
        /** Nothing passes. */
        BOTH("off", "off", "on"),
        /** The cable is pulled. */
        UNPLUGGED("on", "on", "off");

        private final String settings;

        /** A port that has learnt no address delivers only what it floods, and if it is locked accepts nothing. */
        Fault(String flood, String learning, String locked) {
            settings = "flood %1$s mcast_flood %1$s bcast_flood %1$s learning %2$s locked %3$s fdb_flush"
                    .formatted(flood, learning, locked);
        }
    }

    /** Gives a host the interface {@code eth1} at a second switch, with 10.78.0.N beside its 10.77.0.N. */
    public static void addSecond(Host host) throws IOException, InterruptedException {
        host.run("sh", "-ec", """
                ip link add eth1 type veth peer name $0 netns 1
                nsenter -t 1 -n ip link set dev $0 master business up
                ip address add $1/24 dev eth1
                ip link set eth1 up
                """, new SwitchPort(host, 2).name(), "10.78.0." + (host.name().charAt(0) - 'a' + 1)).well();
    }

    private String name() {
        return host.name() + (link == 1 ? "" : "-2");
    }

    /** Injects a fault, or ends the last one. */
    public void set(Fault fault) throws IOException, InterruptedException {
        host.run("nsenter", "-t", "1", "-n", "sh", "-ec", "ip link set dev $0 $1; ip link set dev $0 type bridge_slave "
                + fault.settings, name(), fault == Fault.UNPLUGGED ? "down" : "up").well();
    }
}
