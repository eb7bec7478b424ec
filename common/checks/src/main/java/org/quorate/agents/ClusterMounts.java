package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;

/**
 * The mount points of all services. Nothing at or below them is looked at: it is there only while its service runs,
 * and a look that hangs would keep the file system from being unmounted.
 */
public record ClusterMounts(Set<Path> points) {
    /** As many as the kernel follows. */
    private static final int MOST_LINKS = 40;

    /** Those of a cluster.conf. */
    public static ClusterMounts of(Element cluster) {
        return new ClusterMounts(cluster.children("rm").flatMap(ServiceSettings::subtree)
                .flatMap(part -> pointOf(part).stream()).collect(Collectors.toSet()));
    }

    static Optional<Path> pointOf(Element resource) {
        boolean ocf = resource.attribute("type", "").equals("Filesystem");
        return resource.attribute(ocf ? "directory" : "mountpoint").flatMap(ClusterMounts::absolute)
                .map(Path::normalize);
    }

    /** Empty also for a name that the locale cannot encode. */
    public static Optional<Path> absolute(String text) {
        try {
            return Optional.of(Path.of(text)).filter(Path::isAbsolute);
        } catch (InvalidPathException unmappable) {
            return Optional.empty();
        }
    }

    /** Whether a path leads to one of them or below it, also by symbolic links. */
    public boolean cover(Path path) {
        return !points.isEmpty() && cover(path.normalize(), MOST_LINKS);
    }

    private boolean cover(Path path, int linksLeft) {
        for (var above = path; above != null; above = above.getParent()) {
            if (points.contains(above)) {
                return true;
            }
        }
        var reached = path.getRoot();
        for (var name : path) {
            reached = reached.resolve(name);
            var target = linkTarget(reached);
            if (target.isPresent()) {
                return linksLeft > 0 && cover(target.get().resolve(reached.relativize(path)).normalize(),
                        linksLeft - 1);
            }
        }
        return false;
    }

    static Optional<Path> linkTarget(Path link) {
        try {
            return Files.isSymbolicLink(link) ? Optional.of(link.resolveSibling(Files.readSymbolicLink(link)))
                    : Optional.empty();
        } catch (IOException noLink) {
            return Optional.empty();
        }
    }

    /** Whether an agent could neither use nor create this mount point. */
    boolean isBlocked(Path point, Set<Path> mounted) {
        if (mounted.contains(point) || point.getParent() == null || cover(point.getParent())) {
            return false;
        }
        var reached = point.getRoot();
        for (var name : point) {
            var next = reached.resolve(name);
            // Behind a link, the kernel would list the mount under another name.
            if (linkTarget(next).isPresent()) {
                return false;
            }
            if (!Files.isDirectory(next)) {
                return Files.exists(next) || !Files.isWritable(reached);
            }
            reached = next;
        }
        return false;
    }
}
