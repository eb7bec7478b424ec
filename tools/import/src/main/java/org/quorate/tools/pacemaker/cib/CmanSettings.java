package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.tools.pacemaker.output.Origin;

/** The cluster.conf of cman under Pacemaker, as on RHEL 6, in the terms of a corosync.conf. */
final class CmanSettings {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Integer> lines = new LinkedHashMap<>();
    private final List<Corosync.Node> nodes = new ArrayList<>();

    private CmanSettings() {}

    /**
     * Parses a file. What has no counterpart keeps its own name, such as {@code cman.port}, and so is reported.
     *
     * @throws Unreadable if it is no cluster.conf
     */
    static Corosync parse(byte[] bytes) {
        Element cluster = ClusterFile.parse(bytes).root().filter(root -> root.name().equals("cluster")).orElseThrow(
                () -> new Unreadable(Origin.Input.COROSYNC, 0, "not a corosync.conf, nor a well-formed cluster.conf"));
        var file = new CmanSettings();
        file.put("totem.cluster_name", cluster.attribute("name", "imported"), cluster);
        // cman does not wait for all nodes, not even with two_node.
        file.put("quorum.wait_for_all", "0", cluster);
        cluster.children().forEach(file::read);
        return new Corosync("cluster.conf", Values.of(file.settings), file.lines, file.nodes);
    }

    private void read(Element section) {
        switch (section.name()) {
            case "clusternodes" -> section.children("clusternode").forEach(this::readNode);
            case "fencedevices" -> section.children("fencedevice")
                    .filter(device -> !PacemakerRedirect.isAgent(device.attribute("agent", "")))
                    .forEach(device -> put("fencedevices." + device.attribute("name", ""), "", device));
            default -> readOther(section);
        }
    }

    private void readOther(Element section) {
        for (var attribute : section.attributes()) {
            String path = section.name() + "." + attribute.name();
            if (path.equals("cman.two_node")) {
                put("quorum.two_node", attribute.value(), section);
            } else if (!isImplied(path, section)) {
                put(path, attribute.value(), section);
            }
        }
        section.children().stream().filter(child -> !child.attributes().isEmpty() || !child.children().isEmpty())
                .forEach(child -> put(section.name() + "." + child.name(), "", child));
    }

    /** Whether the result has this setting anyway. */
    private static boolean isImplied(String path, Element section) {
        return path.equals("cman.expected_votes") && section.attribute("two_node", "").equals("1")
                || path.equals("cman.transport") && section.attribute("transport", "").equals("udpu");
    }

    private void readNode(Element node) {
        var own = new LinkedHashMap<String, String>();
        node.attributes()
                .forEach(one -> own.put(one.name().equals("votes") ? "quorum_votes" : one.name(), one.value()));
        node.child("altname").flatMap(link -> link.attribute("name")).ifPresent(name -> own.put("ring1_addr", name));
        nodes.add(new Corosync.Node(new Origin(Origin.Input.COROSYNC, node.at(), "clusternode"), Values.of(own)));
    }

    private void put(String path, String value, Element place) {
        settings.put(path, value);
        lines.put(path, place.at().line());
    }
}
