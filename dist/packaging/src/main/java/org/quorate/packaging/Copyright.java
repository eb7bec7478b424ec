package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** The copyright file of a package: the licence of each jar in it, and the notices that those jars carry. */
final class Copyright {
    private static final Pattern NOTICE = Pattern.compile(".*(LICENSE|NOTICE)[^/]*");

    private Copyright() {}

    static String text(Recipe recipe, Path staged, Path license) throws IOException {
        if (Files.exists(recipe.directory().resolve("copyright"))) {
            return Files.readString(recipe.directory().resolve("copyright"));
        }
        var text = new StringBuilder("Quorate is licensed under Apache-2.0. The licence texts follow the list.\n\n");
        var notices = new LinkedHashMap<String, String>();
        notices.put(Files.readString(license), "Quorate");
        try (var files = Files.walk(staged)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
                text.append(line(recipe.directory().resolveSibling("libraries"), jar.getFileName().toString()));
                addNotices(jar, notices);
            }
        }
        notices.forEach((notice, owners) -> text.append("\n==== ").append(owners).append("\n\n").append(notice));
        return text.toString();
    }

    private static String line(Path table, String jar) throws IOException {
        var library = Library.of(table, jar);
        return jar + ": " + library.licence() + "; " + library.source() + "\n";
    }

    private static void addNotices(Path jar, Map<String, String> notices) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : zip.stream().filter(one -> NOTICE.matcher(one.getName()).matches()).toList()) {
                notices.merge(new String(zip.getInputStream(entry).readAllBytes(), UTF_8),
                        jar.getFileName() + ", " + entry.getName(), (first, next) -> first + "\n==== " + next);
            }
        }
    }
}
