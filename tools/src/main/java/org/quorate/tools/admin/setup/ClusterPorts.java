package org.quorate.tools.admin.setup;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.api.ccs.CcsProtocol;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;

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

    static List<String> all(ClusterConfig config) {
        var kernel = KernelLocking.of(config).wanted() ? List.of(KernelLocking.PORT + "/tcp") : List.<String>of();
        return Stream.of(needed(config), List.of(CcsProtocol.DISCOVERY_PORT + "/udp"), kernel).flatMap(List::stream)
                .toList();
    }
}
