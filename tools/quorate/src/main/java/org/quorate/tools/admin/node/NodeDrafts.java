package org.quorate.tools.admin.node;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.NewElement;
import org.quorate.config.edit.NodeList;
import org.quorate.fencing.AgentMetadata;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

/** The edits of {@link NodeList} with the checks of a command line, and the drain of a node. */
record NodeDrafts(Draft file, Function<String, Optional<AgentMetadata>> fenceAgents) {
    /** The node has one vote, the next id, and the fence methods of the others with its own values. */
    Draft add(String node, Optional<String> altname, Map<String, String> fenceValues) throws WrongInput {
        var names = file.names();
        var children = new ArrayList<NewElement>();
        if (altname.isPresent()) {
            children.add(NewElement.of("altname").with("name", altname.get()));
        } else if (names.nodeElements().anyMatch(other -> other.child("altname").isPresent())) {
            throw new WrongInput("the other nodes have a second link; give its name there with --altname");
        }
        children.addAll(new FencePattern(names, fenceAgents).sectionsFor(fenceValues));
        try {
            return new Draft(NodeList.add(file.bytes(), node,
                    bare -> new NewElement(bare.name(), bare.attributes(), children)));
        } catch (IllegalArgumentException unwritable) {
            throw new WrongInput(unwritable.getMessage());
        }
    }

    Draft remove(String node) throws WrongInput {
        file.names().node(node);
        return new Draft(NodeList.remove(file.bytes(), node));
    }

    Draft rename(String node, String name) throws WrongInput {
        file.names().node(node);
        return new Draft(NodeList.rename(file.bytes(), node, name));
    }

    Draft drained(String node, NodeConfig.Drain drain) throws WrongInput {
        return file.edited((edit, names) -> {
            if (drain != NodeConfig.Drain.NONE) {
                edit.set(names.node(node), NodeConfig.MAINTENANCE, drain.text());
            } else {
                edit.remove(names.node(node), NodeConfig.MAINTENANCE);
            }
        });
    }
}
