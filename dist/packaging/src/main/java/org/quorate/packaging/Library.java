package org.quorate.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A row of the table {@code dist/packaging/src/main/packages/libraries}.
 *
 * @param licence an SPDX expression
 * @param source  where its source code is
 */
record Library(String licence, String source) {
    /** The row for a jar; fails if there is none. */
    static Library of(Path table, String jar) throws IOException {
        return Files.readAllLines(table).stream().map(row -> row.split(" *\\| *"))
                .filter(row -> row.length == 3 && jar.startsWith(row[0])).findFirst()
                .map(row -> new Library(row[1], row[2]))
                .orElseThrow(() -> new IOException("the licence of " + jar + " is unknown; add it to " + table));
    }
}
