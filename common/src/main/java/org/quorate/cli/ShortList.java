package org.quorate.cli;

import java.util.List;

/** A list inside a message, shortened so that the message stays readable in a large cluster. */
public final class ShortList {
    private static final int SHOWN = 4;

    private ShortList() {}

    /** The first nodes, and how to see the rest. */
    public static String ofNodes(List<String> nodes) {
        return nodes.size() <= SHOWN + 1 ? String.join(", ", nodes) : String.join(", ", nodes.subList(0, SHOWN))
                + " and " + (nodes.size() - SHOWN) + " more (see cman_tool nodes)";
    }
}
