package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@code pcmk_host_map}, such as {@code node1:1;node2:db\ one}.
 *
 * @param plugs     by the node's name
 * @param malformed whether it also has text that is no pair of a node and a plug
 */
record HostMap(Map<String, String> plugs, boolean malformed) {
    /** A backslash takes the next character as it is. */
    static HostMap parse(String text) {
        var plugs = new LinkedHashMap<String, String>();
        boolean malformed = false;
        for (String entry : split(text, "; \t\r\n")) {
            List<String> sides = split(entry, ":=");
            String plug = sides.size() < 2 ? "" : entry.substring(sides.getFirst().length() + 1);
            if (!sides.getFirst().isEmpty() && !plug.isEmpty()) {
                plugs.put(unescaped(sides.getFirst()), unescaped(plug));
            } else {
                malformed |= !entry.isEmpty();
            }
        }
        return new HostMap(plugs, malformed);
    }

    private static List<String> split(String text, String separators) {
        var words = new ArrayList<String>();
        int start = 0;
        boolean escaped = false;
        for (int i = 0; i < text.length(); i++) {
            if (!escaped && separators.indexOf(text.charAt(i)) >= 0) {
                words.add(text.substring(start, i));
                start = i + 1;
            }
            escaped = !escaped && text.charAt(i) == '\\';
        }
        words.add(text.substring(start));
        return words;
    }

    private static String unescaped(String word) {
        return word.replaceAll("(?s)\\\\(.?)", "$1");
    }
}
