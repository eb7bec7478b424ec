package org.quorate.config.edit;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Setting;

/** The edits that add, remove and rename a node, for {@code quorate} and the console. The file must be well-formed. */
public final class NodeList {
    private static final String NODES = "clusternodes";
    private static final String NAME = "name";
    private static final String NODE_ID = "nodeid";
    private static final String TWO_NODE = "two_node";

    private NodeList() {}

    /** Adds a node with the next id. {@code rest} gives it its other attributes and its children. */
    public static byte[] add(byte[] file, String name, UnaryOperator<NewElement> rest) {
        return fitVotes(edited(withSection(withIds(file), NODES), edit -> edit.append(
                edit.root().child(NODES).orElseThrow(),
                rest.apply(NewElement.of("clusternode").with(NAME, name).with(NODE_ID, nextId(edit.root()))))));
    }

    /** Removes a node, also from failover domains. Of several with this name in a draft, only the last one goes. */
    public static byte[] remove(byte[] file, String name) {
        return fitVotes(edited(withIds(file), edit -> {
            var nodes = named(edit.root(), name);
            edit.remove(nodes.getLast());
            if (nodes.size() == 1) {
                references(edit.root(), name).forEach(edit::remove);
            }
        }));
    }

    /** Renames a node. It gets another id, because the voting records know the old one by its old name. */
    public static byte[] rename(byte[] file, String name, String next) {
        return edited(withIds(file), edit -> {
            var node = named(edit.root(), name).getLast();
            edit.set(node, NAME, next);
            edit.set(node, NODE_ID, nextId(edit.root()));
            references(edit.root(), name).forEach(one -> edit.set(one, NAME, next));
        });
    }

    /** Sets two-node mode where a new cluster would get it, which watchdogs rule out. Else all votes are expected. */
    public static byte[] fitVotes(byte[] file) {
        var root = ClusterEdit.of(file).orElseThrow().root();
        boolean needsMajority = root.child("quorumd").isPresent()
                || root.children("fence_daemon").anyMatch(one -> !one.attribute("watchdog", "").isEmpty());
        var values = ClusterDefaults.cman(ClusterDefaults.TRANSPORT, (int) nodes(root).count(), needsMajority)
                .attributes().stream().collect(Collectors.toMap(Setting::name, Setting::value));
        return edited(values.containsKey(TWO_NODE) ? withSection(file, "cman") : file, edit ->
                edit.root().child("cman").ifPresent(cman -> List.of(TWO_NODE, "expected_votes").forEach(key -> {
                    if (values.containsKey(key)) {
                        edit.set(cman, key, values.get(key));
                    } else {
                        edit.remove(cman, key);
                    }
                })));
    }

    private static Stream<Element> nodes(Element root) {
        return root.children(NODES).flatMap(all -> all.children("clusternode"));
    }

    private static List<Element> named(Element root, String name) {
        var found = nodes(root).filter(node -> node.attribute(NAME, "").equals(name)).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("there is no node " + Problem.quoted(name));
        }
        return found;
    }

    /** The members of failover domains, and the masters of lockspaces, that name a node. */
    private static Stream<Element> references(Element parent, String name) {
        return parent.children().stream().flatMap(one -> List.of("failoverdomainnode", "master").contains(one.name())
                && one.attribute(NAME, "").equals(name) ? Stream.of(one) : references(one, name));
    }

    private static String nextId(Element root) {
        return Integer.toString(
                ClusterConfig.despiteErrors(root).nodes().stream().mapToInt(NodeConfig::id).max().orElse(0) + 1);
    }

    private static byte[] withIds(byte[] file) {
        return edited(file, NodeIds::makePermanent);
    }

    private static byte[] withSection(byte[] file, String name) {
        return edited(file, edit -> {
            if (edit.root().child(name).isEmpty()) {
                edit.append(edit.root(), NewElement.of(name));
            }
        });
    }

    private static byte[] edited(byte[] file, Consumer<ClusterEdit> changes) {
        var edit = ClusterEdit.of(file).orElseThrow();
        changes.accept(edit);
        return edit.bytes();
    }
}
