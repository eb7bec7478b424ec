package org.quorate.rgmanager.crm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three nodes, of which the third is down, with the attributes in a list. */
class MemoryCluster implements ClusterAccess {
    private final List<Snapshot.Attribute> attributes = new ArrayList<>();
    final List<String> changes = new ArrayList<>();

    @Override
    public synchronized Snapshot snapshot() {
        return new Snapshot("n1", true, List.of(new Snapshot.Node(1, "n1", true), new Snapshot.Node(2, "N2", true),
                new Snapshot.Node(3, "n3", false)), attributes, List.of(
                new Snapshot.Instance("pg", "ocf:heartbeat:pgsql", "n1", false, false),
                new Snapshot.Instance("pg", "ocf:heartbeat:pgsql", "N2", true, false),
                new Snapshot.Instance("kv", "ocf:heartbeat:redis", "n1", true, true),
                new Snapshot.Instance("a\"%s", "ocf:heartbeat:Dummy", "n1", false, false)));
    }

    @Override
    public synchronized boolean write(String node, String name, boolean forever, Optional<String> value) {
        if (name.equals("unconfirmed")) {
            return false;
        }
        changes.add(node + "/" + name + (forever ? " forever " : " reboot ") + value.orElse("deleted"));
        attributes.removeIf(one -> one.node().equals(node) && one.name().equals(name) && one.forever() == forever);
        value.ifPresent(text -> attributes.add(new Snapshot.Attribute(node, name, forever, text)));
        return true;
    }

    @Override
    public synchronized void ban(String resource, String node) {
        changes.add("ban " + resource + " " + node);
    }
}
