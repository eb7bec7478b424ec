package org.quorate.config.resource;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;

/** The files and folders that a resource names in {@value #ATTRIBUTE}, because they must be the same on all nodes. */
public final class NamedFiles {
    /** The attribute of a resource. */
    public static final String ATTRIBUTE = "__files";
    private static final Pattern BETWEEN = Pattern.compile("[,\\s\\h]+");
    /** No copy may replace these, anything below them, or a folder that holds them. */
    private static final List<String> OF_NODE = List.of("/etc/cluster/cluster.conf", "/etc/cluster/authkey",
            "/etc/hostname", "/etc/machine-id", "/var/lib/cluster", "/boot", "/dev", "/proc", "/run", "/sys");

    private NamedFiles() {}

    /** The paths that an element names, without doubled and final slashes. */
    public static Stream<String> of(Element resource) {
        return BETWEEN.splitAsStream(resource.attribute(ATTRIBUTE, "")).filter(path -> !path.isEmpty())
                .map(path -> path.replaceAll("/+", "/").replaceFirst("(?<=.)/$", ""));
    }

    /** Why a path cannot be one of them, as the end of a sentence about it. */
    public static Optional<String> fault(String path) {
        if (!path.startsWith("/") || (path + "/").matches(".*/\\.\\.?/.*")) {
            return Optional.of("is not a plain absolute path");
        } else if (path.matches(".*[*?].*")) {
            return Optional.of("is a pattern");
        }
        return OF_NODE.stream().filter(own -> path.equals("/") || (own + "/").startsWith(path + "/")
                || path.startsWith(own + "/")).findFirst().map(own -> "overlaps " + own + ", which is each node's own");
    }
}
