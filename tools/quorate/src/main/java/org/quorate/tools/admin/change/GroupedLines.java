package org.quorate.tools.admin.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lines about single nodes. Those that differ only in the name of their node are said once. */
final class GroupedLines {
    /** By the parts of the line around the node's name. */
    private final Map<List<String>, Alike> lines = new LinkedHashMap<>();

    private record Alike(String first, List<String> nodes) {}

    void add(String node, String line) {
        var around = List.of(line.split("(?<![\\w.-])" + Pattern.quote(node) + "(?![\\w.-])", 2));
        var nodes = lines.computeIfAbsent(around, _ -> new Alike(line, new ArrayList<>())).nodes();
        if (around.size() > 1 && !nodes.contains(node)) {
            nodes.add(node);
        }
    }

    Stream<String> merged() {
        return lines.values().stream().map(one -> one.nodes().size() < 2 ? one.first()
                : one.first() + "; likewise for " + String.join(", ", one.nodes().subList(1, one.nodes().size())));
    }
}
