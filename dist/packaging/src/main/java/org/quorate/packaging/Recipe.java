package org.quorate.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** The description of one package: a directory of {@code dist/packaging/src/main/packages}. */
record Recipe(Path directory, Properties properties, Release release) {
    static Recipe read(Path directory, Release release) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(directory.resolve("package.properties"))) {
            properties.load(reader);
        }
        return new Recipe(directory, properties, release);
    }

    String name() {
        return directory.getFileName().toString();
    }

    String text(String key) {
        return properties.getProperty(key, "").replace("@VERSION@", release.version());
    }

    List<String> list(String key) {
        return text(key).isEmpty() ? List.of() : List.of(text(key).split(", *"));
    }

    boolean hasScripts() {
        return Files.exists(directory.resolve("hooks.sh"));
    }

    /** The script that the package manager runs at one step, such as {@code preinst}. */
    String script(String format, String step) throws IOException {
        return String.join("\n", "#!/bin/sh", "set -e", "format=" + format + " step=" + step, "",
                Files.readString(directory.resolveSibling("hooks.sh")), Files.readString(directory.resolve("hooks.sh")),
                Files.readString(directory.resolveSibling(format + ".sh")));
    }
}
