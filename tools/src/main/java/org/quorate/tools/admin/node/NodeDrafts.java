package org.quorate.tools.admin.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.ClusterDefaults;
import org.quorate.config.edit.NewElement;
import org.quorate.config.edit.NodeIds;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;

/** The edits of a cluster.conf that add, remove, rename and drain a node. */
record NodeDrafts(Draft file) {
    private static final String EXPECTED = "expected_votes";
    private static final String TWO_NODE = "two_node";
    private static final String NODE_ID = "nodeid";

    /** The node has one vote, the next id, and the fence methods of the others with its own values. */
    Draft add(String node, Optional<String> altname, Map<String, String> fenceValues) throws WrongInput {
        var names = file.names();
        var element = NewElement.of("clusternode").with("name", node).with(NODE_ID, nextId());
        if (altname.isPresent()) {
            element = element.with(NewElement.of("altname").with("name", altname.get()));
        } else if (names.nodeElements().anyMatch(other -> other.child("altname").isPresent())) {
            throw new WrongInput("the other nodes have a second link; give its name there with --altname");
        }
        for (var section : new FencePattern(names.nodeElements().toList()).sectionsFor(fenceValues)) {
            element = element.with(section);
        }
        var added = element;
        return withVotes(file.edited((edit, _) -> {
            NodeIds.makePermanent(edit);
            edit.append(Draft.section(edit, "clusternodes"), added);
        }));
    }

    /** It also leaves all failover domains. */
    Draft remove(String node) throws WrongInput {
        return withVotes(file.edited((edit, names) -> {
            NodeIds.makePermanent(edit, names.node(node));
            edit.remove(names.node(node));
            domainMembers(names, node).forEach(edit::remove);
        }));
    }

    /** It gets another id, because the voting records know the old one by its old name. */
    Draft rename(String node, String name) throws WrongInput {
        String id = nextId();
        return file.edited((edit, _) -> NodeIds.makePermanent(edit)).edited((edit, names) -> {
            edit.set(names.node(node), "name", name);
            edit.set(names.node(node), NODE_ID, id);
            domainMembers(names, node).forEach(member -> edit.set(member, "name", name));
        });
    }

    Draft drained(String node, boolean drained) throws WrongInput {
        return file.edited((edit, names) -> {
            if (drained) {
                edit.set(names.node(node), NodeConfig.MAINTENANCE, "1");
            } else {
                edit.remove(names.node(node), NodeConfig.MAINTENANCE);
            }
        });
    }

    private static Stream<Element> domainMembers(Names names, String node) {
        return names.domains().flatMap(domain -> domain.children("failoverdomainnode"))
                .filter(member -> member.attribute("name", "").equals(node));
    }

    private String nextId() throws WrongInput {
        return Integer.toString(configOf(file).nodes().stream().mapToInt(NodeConfig::id).max().orElse(0) + 1);
    }

    /** Two-node mode is what a new cluster of that size gets. Without expected_votes, all votes are expected. */
    private static Draft withVotes(Draft draft) throws WrongInput {
        var config = configOf(draft);
        var wanted = ClusterDefaults.cman(ClusterDefaults.TRANSPORT, config.nodes().size(), config.hasQuorumDisk());
        var values = wanted.attributes().stream().collect(Collectors.toMap(Setting::name, Setting::value));
        return (values.containsKey(TWO_NODE) ? draft.withSection("cman") : draft).edited((edit, _) ->
                edit.root().child("cman").ifPresent(cman -> List.of(TWO_NODE, EXPECTED).forEach(key -> {
                    if (values.containsKey(key)) {
                        edit.set(cman, key, values.get(key));
                    } else {
                        edit.remove(cman, key);
                    }
                })));
    }

    private static ClusterConfig configOf(Draft draft) throws WrongInput {
        return ClusterConfig.despiteErrors(draft.names().root());
    }
}
