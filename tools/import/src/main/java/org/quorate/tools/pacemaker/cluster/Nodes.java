package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.config.xml.Addresses;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Corosync;
import org.quorate.tools.pacemaker.cib.Part;
import org.quorate.tools.pacemaker.cib.Unreadable;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** The nodes of the CIB and of corosync.conf, and their {@code clusternode} elements. */
public final class Nodes {
    /** Many times what Pacemaker supports. Each rule is evaluated for each node. */
    private static final int MOST = 256;
    private static final int HIGHEST_ID_WITH_QUORUMD = 16;
    private static final Set<String> CONVERTED = Set.of("name", "nodeid", "ring0_addr", "ring1_addr", "quorum_votes");

    private final Cib cib;
    private final String fileKind;
    private final Notes notes;
    private final List<Node> all = new ArrayList<>();
    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final List<String> pingHosts = new ArrayList<>();

    /** Reads them. */
    public Nodes(Cib cib, Corosync corosync, Notes notes) {
        this.cib = cib;
        this.fileKind = corosync.kind();
        this.notes = notes;
        var listed = new TreeMap<String, Corosync.Node>(String.CASE_INSENSITIVE_ORDER);
        var byId = new TreeMap<String, String>();
        for (Corosync.Node entry : corosync.nodes()) {
            String name = entry.settings().get("name").or(() -> entry.settings().get("ring0_addr")).orElse("");
            listed.put(name, entry);
            entry.settings().get("nodeid").ifPresent(id -> byId.put(id, name));
        }
        for (Part element : cib.section("nodes", "node"::equals)) {
            // A node that corosync knows by its address has its host name in the CIB.
            read(element, Optional.ofNullable(listed.remove(element.attribute("uname", ""))).or(() ->
                    Optional.ofNullable(byId.get(element.attribute("id", ""))).filter(key ->
                            listed.containsKey(key) && listed.get(key).settings().get("name").isEmpty())
                            .map(listed::remove)));
        }
        listed.forEach((name, entry) -> {
            notes.approximated(entry.origin().named(name), "this node is in " + fileKind + " but not in the CIB;"
                    + " remove it if the two files are not from the same cluster");
            add(new Node(entry.origin().named(name), "", Values.NONE, Values.NONE, entry.settings()));
        });
        if (all.isEmpty()) {
            notes.approximated(cib.origin("nodes"), "the CIB names no node; add them with 'ccs_tool addnode'");
        }
    }

    private void read(Part element, Optional<Corosync.Node> entry) {
        var origin = element.origin().named(element.attribute("uname", element.attribute("id", "")));
        String type = element.word("type", "member", "normal", "remote", "ping").orElse("member");
        if (type.equals("ping")) {
            pingHosts.add(origin.id());
            notes.approximated(origin, "a ping node is no member; a pingd without host_list becomes a check of it");
            element.reported();
            return;
        }
        if (type.equals("remote")) {
            notes.leftOut(origin, "there are no remote nodes; make it a full member");
            element.reported();
            return;
        }
        add(new Node(origin, element.attribute("id", ""), cib.values(element, "instance_attributes"),
                cib.values(element, "utilization"), entry.map(Corosync.Node::settings).orElse(Values.NONE)));
    }

    private void add(Node node) {
        if (!node.name().matches("[\\p{Alnum}_.:%-]{1,254}") || Addresses.isLoopback(node.name())) {
            notes.leftOut(node.origin(), "other nodes cannot reach a node by this name; add it under its host name");
        } else if (!names.add(node.name())) {
            notes.ignored(node.origin(), "an earlier node has the same name");
        } else if (all.size() == MOST) {
            throw new Unreadable(node.origin().input(), node.origin().at().line(),
                    "over the size limit: more than " + MOST + " nodes");
        } else {
            all.add(node);
        }
    }

    /** In the order of the CIB. */
    public List<Node> all() {
        return List.copyOf(all);
    }

    /** Whether a node has this name, in any case. */
    public boolean has(String name) {
        return names.contains(name);
    }

    static int votes(Node node) {
        return Math.clamp(node.corosync().number("quorum_votes").orElse(1), 0, 255);
    }

    /** The ping nodes of Heartbeat. */
    public List<String> pingHosts() {
        return List.copyOf(pingHosts);
    }

    /**
     * Each node gets the places as capacity, besides its own.
     *
     * @param oneLink whether the kernel's lock manager is used, which rules out a second link
     */
    Tag tag(Fencing fencing, boolean quorumd, boolean oneLink, Map<String, Long> places) {
        var tag = new Tag("clusternodes");
        List<Long> ids = ids(quorumd ? HIGHEST_ID_WITH_QUORUMD : Integer.MAX_VALUE);
        for (int i = 0; i < all.size(); i++) {
            Node node = all.get(i);
            var element = new Tag("clusternode").set("name", node.name()).set("nodeid", ids.get(i));
            Notes own = notes.about(node.origin());
            links(node, element, oneLink, own);
            attributes(node, element, own, places);
            fencing.addTo(node, element);
            tag.add(own.explain(element));
        }
        return tag;
    }

    /** The old ids if all of them can be kept; nothing outside the cluster stack depends on them. */
    private List<Long> ids(int highest) {
        List<Long> old = all.stream().map(node -> node.corosync().get("nodeid").orElse(node.id()))
                .filter(id -> id.matches("[1-9][0-9]{0,9}")).map(Long::valueOf).filter(id -> id <= highest)
                .distinct().toList();
        return old.size() == all.size() ? old
                : IntStream.rangeClosed(1, all.size()).asLongStream().boxed().toList();
    }

    private void links(Node node, Tag element, boolean oneLink, Notes own) {
        if (votes(node) != 1) {
            element.set("votes", votes(node));
        }
        node.corosync().get("ring0_addr").filter(address -> !address.equalsIgnoreCase(node.name()))
                .ifPresent(address -> own.approximated(node.origin(), "a node is reached by its name; make that"
                        + " resolve to " + address + " on all nodes"));
        var second = node.corosync().get("ring1_addr")
                .filter(address -> !address.isEmpty() && !address.equalsIgnoreCase(node.name()));
        if (second.isPresent() && oneLink) {
            own.ignored(node.origin(), "its second link is not used, because GFS2 and shared LVM need a single one;"
                    + " bond the interfaces instead");
        } else {
            second.ifPresent(address -> element.add(new Tag("altname").set("name", address)));
        }
        List<String> others = node.corosync().namesBesides(CONVERTED);
        if (!others.isEmpty()) {
            own.ignored(node.origin(), "no counterpart for " + String.join(", ", others) + " of " + fileKind);
        }
    }

    private void attributes(Node node, Tag element, Notes own, Map<String, Long> places) {
        if (node.isInStandby()) {
            element.set("maintenance", 1).comment("In standby; 'ccs_tool maintenance " + node.name()
                    + " off' ends that.");
        }
        if (node.attributes().is("maintenance", false)) {
            own.ignored(node.origin(), "its maintenance mode is not kept; 'clusvcadm -Z' freezes a service");
        }
        List<String> stored = node.attributes().namesBesides(Set.of("standby", "maintenance"));
        if (!stored.isEmpty()) {
            own.ignored(node.origin(), "the node attributes " + String.join(", ", stored) + " are not carried over;"
                    + " agents mark stale replicas there, so switch over only while all replicas are in sync");
        }
        Map<String, Long> capacity = Utilization.capacity(node, places);
        if (!capacity.isEmpty()) {
            element.set("capacity", Utilization.text(capacity));
        }
    }
}
