package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.SortedMap;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The cluster as an agent may see it.
 *
 * @param nodes   the names of all nodes by id
 * @param members the node ids of the members
 * @param managers those of the members whose rgmanager takes part, and is not ending
 */
public record AgentView(int self, boolean quorate, SortedMap<Integer, String> nodes, List<Integer> members,
        List<Integer> managers, List<NodeAttribute> attributes, List<Running> resources) {
    /**
     * A resource of an instance that may be running.
     *
     * @param agent such as {@code ocf:heartbeat:pgsql}
     */
    public record Running(ServiceName service, String resource, String agent, int node, boolean promoted,
            boolean failed) {}
}
