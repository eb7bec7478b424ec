package org.quorate.systemtest.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.systemtest.kit.Page;

/** The XML of the guides gets neither an error nor a warning from the validator. */
class ExamplesTest {
    @ParameterizedTest
    @ValueSource(strings = {"nginx", "haproxy", "mariadb", "tomcat", "cloud", "virtual-machine", "postgresql-lvm",
            "nfs", "drbd", "gfs2"})
    void servicesAreValid(String recipe) throws IOException {
        assertValid(Page.of("fencing.md").block("xml"), 3,
                "<rm>" + Page.of("recipes/" + recipe + ".md").block("xml") + "</rm>");
    }

    @Test
    void sharedLvmIsValid() throws IOException {
        var blocks = Page.of("recipes/gfs2.md").blocks("xml");
        assertValid(Page.of("fencing.md").block("xml"), 3, blocks.get(1) + "<rm>" + blocks.get(2) + "</rm>");
    }

    @Test
    void fenceMethodsAreValid() throws IOException {
        assertThat(Page.of("fencing.md").blocks("xml")).isNotEmpty().allSatisfy(xml -> assertValid(xml, 3, ""));
    }

    @Test
    void theThirdVoteIsValid() throws IOException {
        assertValid(Page.of("fencing.md").block("xml"), 2, Page.of("concepts.md").blocks("xml").getLast());
    }

    @Test
    void theWholeClusterConfIsValid() throws IOException {
        assertValid(Page.of("concepts.md").block("xml"));
    }

    @Test
    void theExamplesOfServicesAreValid() throws IOException {
        String fencing = Page.of("fencing.md").block("xml");

        assertThat(Page.of("services.md").blocks("xml")).isNotEmpty()
                .allSatisfy(xml -> assertValid(fencing, 3, "<rm>" + xml + "</rm>"));
    }

    /** An example of fencing has node1, an empty line, and its devices. The other nodes are made like it. */
    private static void assertValid(String fencing, int count, String sections) {
        String[] parts = fencing.split("\n\n");
        var nodes = new StringBuilder();
        for (int id = 1; id <= count; id++) {
            nodes.append(parts[0].replaceAll("(?<!host)1\"", id + "\""));
        }
        assertValid("""
                <cluster name="shop" config_version="1">
                  <clusternodes>%s</clusternodes><fencedevices>%s</fencedevices>%s
                </cluster>
                """.formatted(nodes, parts[1], sections));
    }

    private static void assertValid(String conf) {
        assertThat(ClusterValidation.of(ClusterFile.parse(conf.getBytes(UTF_8))).problems()).isEmpty();
    }
}
