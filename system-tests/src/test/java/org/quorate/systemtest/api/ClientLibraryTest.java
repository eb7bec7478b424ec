package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Releases;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.dataformat.cbor.CBORFactory;

/** Programs that were written for the last release's quorate-client.jar link and compile with today's. */
@Tag("system")
@Tag("api")
class ClientLibraryTest {
    private static final String SOURCES = "client/src/main/java";
    /** The changelog names this break: the method took a generator of Jackson 2. */
    private static final String ANNOUNCED = "org.quorate.wire.codec.Codecs.write(java.lang.Object,"
            + " com.fasterxml.jackson.dataformat.cbor.CBORGenerator): METHOD_REMOVED, so programs no longer link";
    /** Today's Jackson, and that of the releases. */
    private static final List<Path> DEPENDENCIES = Stream.of(JsonFactory.class, CBORFactory.class,
                    com.fasterxml.jackson.core.JsonFactory.class,
                    com.fasterxml.jackson.dataformat.cbor.CBORFactory.class)
            .map(type -> Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())))
            .toList();

    @TempDir
    private Path folder;

    @Test
    void breaksNoProgramOfTheLastRelease() throws Exception {
        var breaks = LibraryBreaks.between(released(Releases.LAST), compile(Build.HOME.resolve(SOURCES), "today"));

        assertThat(breaks).withFailMessage("""
                The client library breaks programs that were written for the last release (%s):
                %s
                Keep what was there, and add a method or type beside it. A new message or field between Quorate's own
                programs belongs in org.quorate.wire.internal: see "Add a message to a daemon" in
                docs/dev/extending.md.""",
                Releases.LAST, String.join("\n", breaks)).containsExactly(ANNOUNCED);
    }

    @Test
    void hasNoInternalPackage() throws IOException {
        try (var files = Files.walk(Build.HOME.resolve(SOURCES))) {
            assertThat(files).as("all of the module client is promised, and in its Javadoc; move this to common")
                    .noneMatch(file -> file.endsWith("internal"));
        }
    }

    @Test
    void wouldHaveCaughtTheBreaksOfTheThirdRelease() throws Exception {
        assertThat(LibraryBreaks.between(cmanOfSecond(), released(Releases.THIRD)))
                .anyMatch(line -> line.startsWith("org.quorate.api.cman.CmanReply$Status: its components"))
                .anyMatch(line -> line.startsWith("org.quorate.api.cman.CmanRequest: its permitted subtypes"))
                .anyMatch(ClientLibraryTest::breaksLinking);
    }

    /** 0.3.0 lacked one constructor of 0.2.0, so a comparison with that release would not miss it. */
    @Test
    void linksWithProgramsOfTheSecondRelease() throws Exception {
        assertThat(LibraryBreaks.between(cmanOfSecond(), compile(Build.HOME.resolve(SOURCES), "today")))
                .noneMatch(ClientLibraryTest::breaksLinking);
    }

    private static boolean breaksLinking(String line) {
        return line.startsWith("org.quorate.api.") && line.endsWith("no longer link");
    }

    /** The library was a part of the module common in 0.2.0. */
    private Library cmanOfSecond() throws Exception {
        Path sources = ReleasedFiles.extract(Releases.SECOND, "common/src/main/java", folder.resolve("second"));
        return Library.compile(sources, sources.resolve("org/quorate/api/cman"), DEPENDENCIES,
                folder.resolve("second"));
    }

    private Library released(String commit) throws Exception {
        return compile(ReleasedFiles.extract(commit, SOURCES, folder.resolve(commit)), commit);
    }

    private Library compile(Path sources, String name) throws IOException {
        return Library.compile(sources, sources, DEPENDENCIES, folder.resolve(name));
    }
}
