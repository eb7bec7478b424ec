package org.quorate.systemtest.ordinary;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A column of the table: a kind of cluster. Its cluster.conf sets no timeout and no interval of the suite. */
enum Layout {
    TWO(2, "<cman two_node='1' expected_votes='1'/>"),
    DISK(2, "<cman expected_votes='3'/><quorumd device='/san/qdisk'/>"),
    THREE(3, "<cman/>"),
    /** Two links, an arbiter and watchdogs, and no fence device. */
    ARBITER(2, "<quorumd arbiter='192.168.110.47'/><fence_daemon watchdog='/run/watchdog'/>"),
    /** Three nodes with watchdogs, and no fence device. */
    WATCHDOG(3, "<cman/><fence_daemon watchdog='/run/watchdog'/>");

    static final String ADDRESS = "192.168.110.100";

    private final int nodes;
    private final String quorum;

    Layout(int nodes, String quorum) {
        this.nodes = nodes;
        this.quorum = quorum;
    }

    int nodes() {
        return nodes;
    }

    boolean hasThirdVote() {
        return this == DISK || this == ARBITER;
    }

    boolean hasWatchdogs() {
        return this == ARBITER || this == WATCHDOG;
    }

    List<String> daemons() {
        return hasThirdVote() ? List.of("cmand", "dlmd", "ccsd", "fenced", "rgmanager", "qdiskd")
                : List.of("cmand", "dlmd", "ccsd", "fenced", "rgmanager");
    }

    String configuration() {
        String inside = this == ARBITER ? "<altname name='192.168.100.2%1$d'/>" : hasWatchdogs() ? ""
                : "<fence><method name='power'><device name='switch' blade='%1$d'/></method></fence>";
        String members = IntStream.rangeClosed(1, nodes)
                .mapToObj(("<clusternode name='node%1$d' nodeid='%1$d'>" + inside + "</clusternode>\n")::formatted)
                .collect(Collectors.joining());
        return """
                <cluster name="ordinary" config_version="1">
                  %s
                  <clusternodes>%s</clusternodes>
                  <fencedevices>
                    <fencedevice name="switch" agent="fence_bladecenter" ipaddr="192.168.110.47" login="USERID"
                        passwd="PASSW0RD" power_wait="0"/>
                  </fencedevices>
                  <rm stop_failure="fence">
                    <service name="shop">
                      <ip address="%s"/>
                      <script name="job" file="/etc/init.d/job"/>
                    </service>
                  </rm>
                </cluster>
                """.formatted(quorum, members, ADDRESS);
    }
}
