package org.quorate.cli;

import java.util.List;

/** A list inside a message, shortened so that the message stays readable in a large cluster. */
public final class ShortList {
    private static final int SHOWN = 4;

    private ShortList() {}

    /** The first nodes, and how to see the rest. */
    public static String ofNodes(List<String> nodes) {
        return shortened(nodes, "cman_tool nodes");
    }

    /** The first services, and how to see the rest. */
    public static String ofServices(List<String> services) {
        return shortened(services, "clustat");
    }

    private static String shortened(List<String> names, String command) {
        return names.size() <= SHOWN + 1 ? String.join(", ", names) : String.join(", ", names.subList(0, SHOWN))
                + " and " + (names.size() - SHOWN) + " more (see " + command + ")";
    }
}
