package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;
import org.quorate.postgres.host.TextFiles;

/** The files in a data directory that belong to its node. A clone or rewind would replace them by the primary's. */
final class OwnFiles {
    private static final Pattern NAME =
            Pattern.compile(".*(\\.(crt|key|crl|pem)|local\\.conf)|quorate\\.valid\\..*");

    private OwnFiles() {}

    /** Copies them from one directory to another, durably. A link stays a link. */
    static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : TextFiles.names(from).stream().filter(NAME.asMatchPredicate()).toList()) {
            var copy = Files.copy(from.resolve(name), to.resolve(name), StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(copy)) {
                TextFiles.sync(copy);
            }
        }
        TextFiles.sync(to);
    }
}
