package org.quorate.essential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The mounts of a machine at one moment.
 *
 * @param root    the folder that stands for the machine's {@code /}
 * @param byPoint the topmost mount of each mount point
 */
public record MountView(Path root, Map<String, Mount> byPoint) {
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    /** As many as the kernel follows. */
    private static final int MOST_LINKS = 40;

    /** One mount, with its device number as MAJOR:MINOR. */
    record Mount(String point, String number, String source) {
        boolean isRemote() {
            return source.startsWith("//") || source.contains(":/");
        }
    }

    static MountView read(Path root) {
        var mounts = new HashMap<String, Mount>();
        table(root.resolve("proc/self/mountinfo")).filter(fields -> fields.indexOf("-") > 4).forEach(fields ->
                mounts.put(fields.get(4), new Mount(fields.get(4), fields.get(2),
                        fields.get(Math.min(fields.indexOf("-") + 2, fields.size() - 1)))));
        return new MountView(root, mounts);
    }

    /** The first mount point of a device, given as MAJOR:MINOR. Bind mounts of it come later. */
    public static Optional<String> firstPointOf(Path root, String number) {
        return table(root.resolve("proc/self/mountinfo"))
                .filter(fields -> fields.size() > 4 && fields.get(2).equals(number)).map(fields -> fields.get(4))
                .findFirst();
    }

    /** The fields of each line of a file like fstab(5); none if it cannot be read. */
    static Stream<List<String>> table(Path file) {
        return text(file).lines().filter(line -> !line.strip().startsWith("#"))
                .map(line -> Stream.of(line.strip().split("\\s+")).map(MountView::unescaped).toList());
    }

    /** Empty if the file cannot be read. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8).strip();
        } catch (IOException absent) {
            return "";
        }
    }

    private static String unescaped(String field) {
        return OCTAL.matcher(field).replaceAll(
                code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** The place of one of the machine's absolute paths. */
    Path at(Path path) {
        return root.resolve(path.getRoot().relativize(path));
    }

    /** The mount that holds a path without links. */
    Optional<Mount> holder(Path path) {
        return Stream.iterate(path, above -> above != null, Path::getParent)
                .flatMap(above -> Stream.ofNullable(byPoint.get(above.toString()))).findFirst();
    }

    /** Whether a path is on a mount of the operating system. Any other may hang, and is never looked at. */
    boolean isSafe(Path path) {
        return holder(path).filter(mount -> !SystemNames.DIRECTORIES.contains(mount.point())).isEmpty();
    }

    /** A path without its symbolic links, as far as it is {@linkplain #isSafe safe} to follow them. */
    Path resolve(Path path) {
        var ahead = new ArrayDeque<Path>();
        path.forEach(ahead::add);
        var reached = path.getRoot();
        for (int links = 0; !ahead.isEmpty();) {
            var next = reached.resolve(ahead.remove()).normalize();
            var target = links < MOST_LINKS && isSafe(next) ? linkTarget(next) : Optional.<Path>empty();
            if (target.isEmpty()) {
                reached = next;
                continue;
            }
            links++;
            reached = target.get().isAbsolute() ? path.getRoot() : reached;
            for (int name = target.get().getNameCount() - 1; name >= 0; name--) {
                ahead.addFirst(target.get().getName(name));
            }
        }
        return reached;
    }

    private Optional<Path> linkTarget(Path link) {
        try {
            return Files.isSymbolicLink(at(link)) ? Optional.of(Files.readSymbolicLink(at(link))) : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Whether the operating system itself mounts something there. */
    boolean isMountedAtBoot(String point) {
        return point.equals("/") || table(root.resolve("etc/fstab")).anyMatch(fields -> fields.size() > 1
                && Claim.path(Claim.Kind.MOUNT_POINT, fields.get(1)).value().equals(point)
                && (fields.size() < 4 || !List.of(fields.get(3).split(",")).contains("noauto")));
    }
}
