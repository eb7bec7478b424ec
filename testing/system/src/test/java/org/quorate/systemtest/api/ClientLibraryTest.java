package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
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

/** Programs that were written for the last release's lock client link and compile with today's. */
@Tag("system")
@Tag("api")
class ClientLibraryTest {
    private static final String SOURCES = "client/src/main/java";
    /** What the manual shows. The rest of the jar serves these. */
    private static final List<String> PROMISED = List.of("org.quorate.api.dlm.", "org.quorate.system.Paths");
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
        var released = compile(ReleasedFiles.extract(Releases.LAST, SOURCES, folder.resolve("last")), "last");

        var breaks = LibraryBreaks.between(released, compile(Build.HOME.resolve(SOURCES), "today")).stream()
                .filter(line -> PROMISED.stream().anyMatch(line::startsWith));

        assertThat(breaks).as("what breaks programs of the last release; keep it, and add a method or type beside it")
                .isEmpty();
    }

    private Library compile(Path sources, String name) throws IOException {
        return Library.compile(sources, DEPENDENCIES, folder.resolve(name));
    }
}
