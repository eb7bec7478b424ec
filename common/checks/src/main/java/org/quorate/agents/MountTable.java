package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reader of files in the format of fstab(5). */
final class MountTable {
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

    private MountTable() {}

    /** The mount points without the option {@code noauto}; none if the file is missing. */
    static Set<Path> points(Path file) throws IOException {
        return automatic(file).flatMap(fields -> ClusterMounts.absolute(unescaped(fields[1])).stream())
                .collect(Collectors.toSet());
    }

    /** Whether it has a file system of this type without the option {@code noauto}. */
    static boolean hasType(Path file, String type) throws IOException {
        return automatic(file).anyMatch(fields -> fields.length > 2 && fields[2].equals(type));
    }

    private static Stream<String[]> automatic(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Stream.empty();
        }
        return new String(Files.readAllBytes(file), UTF_8).lines().map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#"))
                .filter(fields -> fields.length < 4 || !List.of(fields[3].split(",")).contains("noauto"));
    }

    private static String unescaped(String field) {
        return OCTAL.matcher(field).replaceAll(
                code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }
}
