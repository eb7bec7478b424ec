package org.quorate.essential;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;

/** The hosts that cluster.conf names: nodes, their second links, fence devices and the arbiter. */
final class ClusterHosts {
    /**
     * One host.
     *
     * @param name  a host name or an address
     * @param node  the node that has it on an interface; else empty
     * @param whose completes "it is"
     */
    record Host(String name, String node, String whose) {}

    private ClusterHosts() {}

    /** Nodes come first. The file may have errors. */
    static List<Host> of(Element cluster) {
        var hosts = new ArrayList<Host>();
        var nodes = cluster.children("clusternodes").flatMap(all -> all.children("clusternode")).toList();
        for (var node : nodes) {
            String name = node.attribute("name", "");
            hosts.add(new Host(name, name, "the address of node " + Problem.cut(name)));
            node.children("altname").forEach(link -> hosts.add(new Host(link.attribute("name", ""), name,
                    "the address of node " + Problem.cut(name) + " on the second link")));
        }
        Stream.concat(cluster.children("fencedevices").flatMap(all -> all.children("fencedevice")),
                        nodes.stream().flatMap(ClusterHosts::devices))
                .forEach(device -> addresses(device).forEach(name -> hosts.add(new Host(name, "",
                        "the address of fence device " + Problem.cut(device.attribute("name", ""))))));
        cluster.children("quorumd").flatMap(one -> ArbiterAddress.parse(one.attribute("arbiter", "")).stream())
                .forEach(arbiter -> hosts.add(new Host(arbiter.host(), "", "the address of the arbiter")));
        return hosts.stream().filter(host -> !host.name().isBlank()).toList();
    }

    private static Stream<Element> devices(Element node) {
        return Stream.concat(node.children("fence").flatMap(fence -> fence.children("method")),
                node.children("unfence")).flatMap(method -> method.children("device"));
    }

    /** With port_as_ip, an agent takes the plug for the address. Other plugs are names, which must not be looked up. */
    private static Stream<String> addresses(Element device) {
        return Stream.concat(FenceDevice.ADDRESS_PARAMETERS.stream().flatMap(name -> device.attribute(name).stream()),
                Stream.of("port", "plug").flatMap(name -> device.attribute(name).stream())
                        .filter(plug -> Claim.address(plug).isPresent()));
    }
}
