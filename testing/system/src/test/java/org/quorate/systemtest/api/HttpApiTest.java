package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Releases;
import tools.jackson.databind.ObjectMapper;

/**
 * Scripts and generated clients of the last release work with today's HTTP API. conga's tests hold the committed
 * document to what luci serves.
 */
@Tag("system")
@Tag("api")
class HttpApiTest {
    private static final String DOCUMENT = "docs/openapi.json";
    /** The changelog names these breaks: they were deprecated copies of other schemas, and no route used them. */
    private static final List<String> ANNOUNCED = List.of("schema NodeStatusNode: removed or renamed",
            "schema NodeStatusQuorum: removed or renamed", "schema NodeStatusService: removed or renamed");
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    @Test
    void breaksNoClientOfTheLastRelease() throws Exception {
        var breaks = OpenApiBreaks.between(
                JSON.readTree(ReleasedFiles.extract(Releases.LAST, DOCUMENT, folder).toFile()),
                JSON.readTree(Build.HOME.resolve(DOCUMENT).toFile()));

        assertThat(breaks).withFailMessage("""
                %s breaks clients of the last release (%s):
                %s
                Keep what was there, and add the new route, field or value beside it. A schema is named after its Java
                record, so that must keep its name.""",
                DOCUMENT, Releases.LAST, String.join("\n", breaks)).isEqualTo(ANNOUNCED);
    }
}
