package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Releases;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Scripts and generated clients of earlier releases work with today's HTTP API. conga's tests hold the committed
 * document to what luci serves.
 */
@Tag("system")
@Tag("api")
class HttpApiTest {
    private static final String DOCUMENT = "docs/openapi.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    @Test
    void breaksNoClientOfTheLastRelease() throws Exception {
        assertTodayKeeps(released(Releases.LAST), "the last release (" + Releases.LAST + ")");
    }

    @Test
    void hasTheSchemasOfTheSecondRelease() throws IOException {
        assertTodayKeeps(schemasOfSecond(), "0.2.0");
    }

    @Test
    void wouldHaveCaughtTheRenamedSchemasOfTheThirdRelease() throws Exception {
        assertThat(OpenApiBreaks.between(schemasOfSecond(), released(Releases.THIRD))).containsExactly(
                "schema NodeStatusNode: removed or renamed", "schema NodeStatusQuorum: removed or renamed",
                "schema NodeStatusService: removed or renamed");
    }

    private static void assertTodayKeeps(JsonNode earlier, String release) throws IOException {
        var breaks = OpenApiBreaks.between(earlier, JSON.readTree(Build.HOME.resolve(DOCUMENT).toFile()));

        assertThat(breaks).withFailMessage("""
                %s breaks clients of %s:
                %s
                Keep what was there, and add the new route, field or value beside it. A schema is named after its Java
                record: if that has moved or has a new name, add the old name to Luci.FORMER_SCHEMAS.""",
                DOCUMENT, release, String.join("\n", breaks)).isEmpty();
    }

    private JsonNode released(String commit) throws Exception {
        return JSON.readTree(ReleasedFiles.extract(commit, DOCUMENT, folder).toFile());
    }

    /** As the luci of 0.2.0 served them; that release has no committed document. */
    private static JsonNode schemasOfSecond() throws IOException {
        try (var in = HttpApiTest.class.getResourceAsStream("schemas-0.2.0.json")) {
            return JSON.readTree(in);
        }
    }
}
