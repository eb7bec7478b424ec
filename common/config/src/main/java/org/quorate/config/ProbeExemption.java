package org.quorate.config;

import java.util.List;
import java.util.regex.Pattern;

/** The attribute of a resource or a service that names the nodes on which it is not probed. */
public final class ProbeExemption {
    public static final String ATTRIBUTE = "__no_probe_on";
    /** Stands for all nodes. */
    public static final String ALL = "*";

    private static final Pattern SEPARATOR = Pattern.compile("[,\\h\\v]+");

    private ProbeExemption() {}

    /** The names in a value, which spaces or commas separate. */
    public static List<String> nodesIn(String value) {
        return SEPARATOR.splitAsStream(value).filter(name -> !name.isEmpty()).toList();
    }

    /** The attribute as it is written for one node. */
    public static String setting(String node) {
        return ATTRIBUTE + "=\"" + node + "\"";
    }

    /** Whether these names cover a node. */
    public static boolean covers(List<String> names, String node) {
        return names.contains(ALL) || names.contains(node);
    }
}
