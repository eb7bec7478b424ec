package org.quorate.conga.legacy;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;

/** A cluster's status as the function {@code status} and {@code ccs --status} give it. */
public final class StatusXml {
    private StatusXml() {}

    public static String of(ConfigText config, NodeStatus status) {
        var cluster = ClusterConfig.despiteErrors(config.root());
        var parts = Stream.concat(cluster.nodes().stream().map(node -> node(node, status)),
                status.services().stream().map(service -> service(service, cluster.root())));
        return Xml.element("cluster", parts.map(part -> "\n  " + part).collect(Collectors.joining()) + "\n",
                "name", cluster.name(), "alias", cluster.alias(), "cluster_version", 6,
                "quorate", status.quorum().quorate(), "votes", status.quorum().votes(),
                "minQuorum", status.quorum().needed());
    }

    private static String node(NodeConfig node, NodeStatus status) {
        String name = node.name();
        var member = status.nodes().stream().filter(one -> one.name().equals(name) && one.member())
                .findFirst();
        return Xml.element("node", "", "name", name, "nodeid", node.id(),
                "votes", node.votes(), "online", member.isPresent(), "clustered", member.isPresent(),
                "uptime", member.map(one -> secondsSince(one.joinedAtMs())).orElse(0L));
    }

    private static String service(ClusterStatus.Service service, Element root) {
        var name = ServiceName.parse(service.name());
        boolean manual = root.children("rm").flatMap(rm -> rm.children(name.type())).anyMatch(one ->
                one.attribute("name", "").equals(name.name()) && !one.attribute("autostart", "1").matches("[1-9].*"));
        return Xml.element("service", "", "name", name.name(), "nodename", service.owner(),
                "running", service.isRecordedAs(ServiceState.STARTED),
                "failed", service.isRecordedAs(ServiceState.FAILED),
                "autostart", !manual, "vm", name.type().equals("vm"),
                "time_since_transition", secondsSince(service.sinceMs()));
    }

    private static long secondsSince(long millis) {
        return millis == 0 ? 0 : (System.currentTimeMillis() - millis) / 1000;
    }
}
