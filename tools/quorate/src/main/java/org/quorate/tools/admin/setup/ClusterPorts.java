package org.quorate.tools.admin.setup;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.tools.admin.remote.NodeShell;

/** The ports between the nodes, each in the form {@code 5405/udp}. */
final class ClusterPorts {
    /** cmand's TCP port is its UDP port plus this. */
    private static final int TCP_OFFSET = 100;

    private ClusterPorts() {}

    /** Those without which a node cannot join. */
    static List<String> needed(ClusterConfig config) {
        int port = config.cman().multicast().port();
        return List.of(port + "/udp", (port + TCP_OFFSET) + "/tcp", DlmProtocol.PORT + "/tcp",
                CcsProtocol.PORT + "/tcp");
    }

    /** Those that are open to every sender. */
    static List<String> toOpen(ClusterConfig config) {
        return Stream.concat(needed(config).stream(), Stream.of(CcsProtocol.DISCOVERY_PORT + "/udp")).toList();
    }

    /** The kernel's port authenticates nobody, so it comes once for each sender, as {@code 21065/tcp@node1}. */
    static String ofKernel(Collection<String> senders) {
        return senders.stream().map(node -> NodeShell.quoted(KernelLocking.PORT + "/tcp@" + node)).sorted()
                .collect(Collectors.joining(" "));
    }
}
