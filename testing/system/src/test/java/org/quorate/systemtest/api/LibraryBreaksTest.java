package org.quorate.systemtest.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("system")
@Tag("api")
class LibraryBreaksTest {
    static List<Change> changes() throws IOException {
        return Change.readAll("library-changes.txt");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void reportsBreaksAndNothingElse(Change change, @TempDir Path folder) throws Exception {
        change.assertReportedIn(LibraryBreaks.between(library(change.before(), folder.resolve("before")),
                library(change.after(), folder.resolve("after"))));
    }

    private static Library library(String members, Path folder) throws IOException {
        Path sources = Files.createDirectories(folder.resolve("sources"));
        Files.writeString(sources.resolve("Api.java"), "public class Api { " + members + " }");
        return Library.compile(sources, List.of(), folder);
    }
}
