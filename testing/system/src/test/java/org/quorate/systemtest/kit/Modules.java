package org.quorate.systemtest.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The modules of a source tree, which lie at its top or one level below it. */
public final class Modules {
    private Modules() {}

    /** A folder such as {@code src/test/java} of each module that has it. */
    public static List<Path> folders(Path home, String folder) throws IOException {
        try (var candidates = Files.walk(home, 2)) {
            return candidates.map(module -> module.resolve(folder)).filter(Files::isDirectory).sorted().toList();
        }
    }
}
