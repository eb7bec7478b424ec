package org.quorate.tools.pacemaker.cib;

import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.cli.SavedText;
import org.quorate.config.xml.Location;
import org.quorate.config.xml.XmlText;
import org.quorate.tools.pacemaker.output.Origin;

/**
 * The settings of a corosync.conf, or of the cluster.conf that takes its place under cman.
 *
 * @param kind     the usual name of the file, for notes
 * @param settings by their paths, such as {@code totem.token}; without those of the nodes
 * @param lines    the line of each setting
 * @param nodes    the entries of the node list
 */
public record Corosync(String kind, Values settings, Map<String, Integer> lines, List<Node> nodes) {
    /** For an import without the file. */
    public static final Corosync NONE = new Corosync("corosync.conf", Values.NONE, Map.of(), List.of());

    private static final int DEEPEST = 8;
    private static final String KEY = "[\\w.-]{1,255}";
    private static final Pattern CLUSTER_ELEMENT = Pattern.compile("<cluster\\s");

    /** An entry of the node list. */
    public record Node(Origin origin, Values settings) {}

    /**
     * Parses a file.
     *
     * @throws Unreadable if it is neither kind of file
     */
    public static Corosync parse(byte[] bytes) {
        String xml = XmlText.readable(bytes);
        return xml.stripLeading().startsWith("<") && CLUSTER_ELEMENT.matcher(xml).find() ? CmanSettings.parse(bytes)
                : parse(text(bytes));
    }

    private static Corosync parse(String text) {
        var settings = new LinkedHashMap<String, String>();
        var lines = new LinkedHashMap<String, Integer>();
        var nodes = new LinkedHashMap<Origin, Map<String, String>>();
        var open = new ArrayDeque<String>();
        Map<String, String> node = new LinkedHashMap<>();
        int number = 0;
        for (var all = text.lines().map(String::strip).iterator(); all.hasNext();) {
            String line = all.next();
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] pair = line.split(":", 2);
            if (line.equals("}") && !open.isEmpty()) {
                open.removeLast();
            } else if (line.matches(KEY + "\\s*\\{") && open.size() < DEEPEST) {
                open.addLast(line.substring(0, line.length() - 1).strip());
                if (String.join(".", open).equals("nodelist.node")) {
                    node = new LinkedHashMap<>();
                    nodes.put(origin(number, "nodelist.node"), node);
                }
            } else if (pair.length < 2 || open.isEmpty() || !pair[0].strip().matches(KEY)) {
                throw malformed(number, "expected 'section {', 'name: value' or '}'");
            } else if (String.join(".", open).equals("nodelist.node")) {
                node.put(pair[0].strip(), pair[1].strip());
            } else {
                String path = String.join(".", open) + "." + pair[0].strip();
                settings.put(path, pair[1].strip());
                lines.put(path, number);
            }
        }
        if (!open.isEmpty()) {
            throw malformed(number, "the section " + open.getLast() + " has no closing brace");
        }
        if (settings.keySet().stream().noneMatch(path -> path.startsWith("totem."))) {
            throw malformed(0, "it has no totem section");
        }
        return new Corosync(NONE.kind, Values.of(settings), lines,
                nodes.entrySet().stream().map(entry -> new Node(entry.getKey(), Values.of(entry.getValue()))).toList());
    }

    private static String text(byte[] bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (CharacterCodingException undecodable) {
            throw new Unreadable(Origin.Input.COROSYNC, 0, "it is not UTF-8; save it as UTF-8");
        }
    }

    private static Unreadable malformed(int line, String why) {
        return new Unreadable(Origin.Input.COROSYNC, line, "not a corosync.conf: " + why);
    }

    private static Origin origin(int line, String path) {
        return new Origin(Origin.Input.COROSYNC, new Location(line, 1), path);
    }

    /** The place of a setting. */
    public Origin origin(String path) {
        return origin(lines.getOrDefault(path, 1), path);
    }

    /** Whether a file was given. */
    public boolean isGiven() {
        return !settings.names().isEmpty();
    }
}
