package org.quorate.setup;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One machine's addresses, and how it resolves the names of a planned cluster.
 *
 * @param resolved the address of each name that resolves there
 */
public record NameView(List<String> addresses, Map<String, String> resolved) {
    private static final String ADDRESSES = "addresses=";
    private static final String RESOLVES = "resolves.";

    public NameView {
        addresses = List.copyOf(addresses);
        resolved = Map.copyOf(resolved);
    }

    /** Prints the view of these names, which must be plain words. Without IPv4, only -A shows a loopback entry. */
    public static String script(List<String> names) {
        return """
                echo addresses=$(ip -o address | awk '{ sub("/.*", "", $4); print $4 }')
                for node in %s; do
                    echo resolves.$node=$({ getent ahostsv4 $node || getent -A ahostsv4 $node 2>&1 | grep '^127' ||
                        getent ahosts $node; } | sed 's/ .*//; q')
                done
                """.formatted(String.join(" ", names));
    }

    /** Reads what the script has printed, among other lines. */
    public static NameView parse(String output) {
        var resolved = new TreeMap<String, String>();
        output.lines().filter(line -> line.startsWith(RESOLVES) && line.contains("="))
                .map(line -> line.substring(RESOLVES.length()).split("=", 2))
                .forEach(pair -> resolved.put(pair[0], pair[1]));
        return new NameView(output.lines().filter(line -> line.startsWith(ADDRESSES)).reduce((_, last) -> last)
                .map(line -> List.of(line.substring(ADDRESSES.length()).split(" "))).orElse(List.of()), resolved);
    }

    /** The address that a name resolves to; empty if it does not resolve. */
    public String addressOf(String name) {
        return resolved.getOrDefault(name, "");
    }

    /** Whether this is one of the machine's own. */
    public boolean has(String address) {
        return addresses.contains(address);
    }

    /** Whether an address is a loopback address. */
    public static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.startsWith("::ffff:127.") || address.equals("::1");
    }

    /**
     * Why these machines could not reach each other by their names, a line each.
     *
     * @param views   by the names of the nodes
     * @param namesOf all names of a node
     */
    public static List<String> problems(Map<String, NameView> views, Function<String, List<String>> namesOf) {
        return views.keySet().stream().flatMap(node -> views.keySet().stream().flatMap(peer -> namesOf.apply(peer)
                .stream().flatMap(name -> problem(views, node, peer, name).stream()
                        .map(problem -> node + ": " + name + " " + problem + "; correct /etc/hosts or DNS")))).toList();
    }

    private static Optional<String> problem(Map<String, NameView> views, String node, String peer, String name) {
        String address = views.get(node).addressOf(name);
        String peersOwn = views.get(peer).addressOf(name);
        if (address.isEmpty()) {
            return Optional.of("does not resolve");
        } else if (isLoopback(address)) {
            return Optional.of("resolves to the loopback address " + address);
        } else if (!views.get(peer).has(address)) {
            return Optional.of("resolves to " + address + ", which is not an address of " + peer);
        } else if (!node.equals(peer) && views.get(node).has(address)) {
            return Optional.of("resolves to " + address + ", which is an address of " + node);
        } else if (!address.equals(peersOwn) && !peersOwn.isEmpty() && !isLoopback(peersOwn)) {
            return Optional.of("resolves to " + address + ", but to " + peersOwn + " on " + peer);
        }
        return Optional.empty();
    }
}
