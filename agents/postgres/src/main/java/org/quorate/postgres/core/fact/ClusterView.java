package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.ArchiveRecord;

/**
 * The cluster as rgmanager shows it to one instance.
 *
 * @param nodes  all nodes of cluster.conf
 * @param online the members of the cluster
 * @param values the attributes that are set
 */
public record ClusterView(String self, boolean quorate, List<String> nodes, List<String> online, PrimaryRecord record,
        List<Value> values, ArchiveRecord archive) {
    public ClusterView {
        nodes = List.copyOf(nodes);
        online = online.stream().sorted().toList();
        values = List.copyOf(values);
    }

    /** A cluster without an archive. */
    public ClusterView(String self, boolean quorate, List<String> nodes, List<String> online, PrimaryRecord record,
            List<Value> values) {
        this(self, quorate, nodes, online, record, values, ArchiveRecord.NONE);
    }

    /** An attribute of a node; an empty text means that it is not set. */
    public record Value(String node, Attribute attribute, String text) {
        boolean isOf(String otherNode, Attribute other) {
            return attribute == other && node.equals(otherNode);
        }
    }

    /** Empty if it is not set, or if that is another node which is not online. */
    public String value(String node, Attribute attribute) {
        return values.stream().filter(value -> value.isOf(node, attribute))
                .filter(_ -> online.contains(node) || node.equals(self)).map(Value::text).findFirst().orElse("");
    }

    /** The state of a node's instance. */
    public NodeState state(String node) {
        return NodeState.parse(value(node, Attribute.STATE));
    }

    /** Whether the record's primary says that it accepts commits. */
    public boolean hasPrimary() {
        return state(record.primary()).equals(NodeState.primary(record.generation()));
    }

    /** The view after a write. */
    public ClusterView with(Value written) {
        var others = values.stream().filter(value -> !value.isOf(written.node(), written.attribute()));
        return new ClusterView(self, quorate, nodes, online, record,
                Stream.concat(others, Stream.of(written)).toList(), archive);
    }

    /** The view after the record was stored. */
    public ClusterView with(PrimaryRecord stored) {
        return new ClusterView(self, quorate, nodes, online, stored, values, archive);
    }

    /** The view after the archive's progress was stored. */
    public ClusterView with(ArchiveRecord stored) {
        return new ClusterView(self, quorate, nodes, online, record, values, stored);
    }
}
