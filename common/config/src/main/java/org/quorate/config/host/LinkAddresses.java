package org.quorate.config.host;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.NodeConfig;

/**
 * The addresses of all nodes on both links. A cluster has a second link if every node has an {@code altname}.
 *
 * @param nodes by name; empty without a second link
 */
public record LinkAddresses(SortedMap<String, Node> nodes) {
    /** Of a cluster without a second link. */
    public static final LinkAddresses NONE = new LinkAddresses(new TreeMap<>());

    public LinkAddresses {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /**
     * One node.
     *
     * @param altName its name on the second link
     * @param first   the address of its node name, if that resolves
     * @param second  the address of its altname; absent exactly if there is a problem
     * @param problem why it has no second address, with the remedy; else empty
     */
    public record Node(String altName, Optional<InetAddress> first, Optional<InetAddress> second, String problem) {}

    /** Whether these nodes have a second link. */
    public static boolean areConfigured(List<NodeConfig> nodes) {
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.altName().isPresent());
    }

    /** Looks up all names. One that does not resolve now keeps its address: the name server may be on the lost link. */
    public LinkAddresses resolve(List<NodeConfig> configured, LocalHost host) {
        if (!areConfigured(configured)) {
            return NONE;
        }
        var found = new TreeMap<String, Node>();
        configured.forEach(node -> found.put(node.name(), resolve(node, host)));
        return new LinkAddresses(found);
    }

    private Node resolve(NodeConfig node, LocalHost host) {
        String altName = node.altName().orElseThrow().name();
        var before = node(node.name());
        var first = address(node.name(), host).or(() -> before.flatMap(Node::first));
        var second = address(altName, host)
                .or(() -> before.filter(known -> known.altName().equals(altName)).flatMap(Node::second));
        String subject = "altname " + altName + " of " + node.name();
        if (second.isEmpty()) {
            return new Node(altName, first, second, subject + " does not resolve; add it to /etc/hosts of every node");
        }
        if (second.get().isLoopbackAddress() || second.get().isAnyLocalAddress() || second.equals(first)) {
            return new Node(altName, first, Optional.empty(), subject + " resolves to " + second.get().getHostAddress()
                    + "; correct /etc/hosts or DNS: it must be the node's address on the second network");
        }
        return new Node(altName, first, second, "");
    }

    /** Of several addresses one of this host is preferred, and a loopback address comes last. */
    private static Optional<InetAddress> address(String name, LocalHost host) {
        var all = host.resolver().addresses(name);
        var usable = all.stream().filter(address -> !address.isLoopbackAddress()).toList();
        return usable.stream()
                .filter(address -> host.addresses().stream().anyMatch(own -> own.address().equals(address)))
                .findFirst().or(() -> usable.stream().findFirst()).or(() -> all.stream().findFirst());
    }

    /** Whether the cluster has no second link. */
    public boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** The node of this name. */
    public Optional<Node> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** A node's address on the second link. */
    public Optional<InetAddress> second(String name) {
        return node(name).flatMap(Node::second);
    }

    /** The name of the node that has an address on the first link. */
    public Optional<String> nodeAt(InetAddress first) {
        return nodes.entrySet().stream().filter(node -> node.getValue().first().equals(Optional.of(first)))
                .map(Map.Entry::getKey).findFirst();
    }
}
