package org.quorate.systemtest.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;

/** The numbers of docs/sizes.md against those that the product enforces. */
class LimitsPageTest {
    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # the row begins with  | column | constant
          Nodes with fencing   | 2      | config.validation.SizeRules TESTED_NODES
          Nodes                | 3      | config.validation.SizeRules MOST_NODES
          Services             | 2      | config.validation.SizeRules TESTED
          Services             | 3      | config.validation.SizeRules MOST
          File size            | 2      | config.xml.ClusterFile LARGEST
          Elements             | 2      | config.xml.ClusterFile MOST_PARTS
          Levels               | 2      | config.xml.ClusterFile DEEPEST
          Attributes           | 2      | config.xml.ClusterFile MOST_ATTRIBUTES
          Characters           | 2      | config.xml.ClusterFile LONGEST_ATTRIBUTE
          Bytes of the cluster | 2      | config.ClusterReader LONGEST_NAME
          Bytes of a service   | 2      | config.validation.ParameterRules LONGEST_SERVICE
          Output of one        | 2      | rgmanager.agent.OutputExcerpt MOST
          `agent-              | 2      | rgmanager.agent.OutputFiles MOST_BYTES
          The log of           | 2      | system.LogLimit LOG_BYTES
          Versions             | 2      | ccsd.file.VersionHistory KEPT
          Decisions            | 2      | rgmanager.core.agreement.DecisionHistory KEPT
        """)
    void statesTheEnforcedLimit(String row, int column, String constant) throws Exception {
        var field = Class.forName("org.quorate." + constant.split(" ")[0]).getDeclaredField(constant.split(" ")[1]);
        field.setAccessible(true);
        assertThat(cell("## Cluster size", "| " + row, column)).contains(field.getLong(null));
    }

    @Test
    void statesTheHeapOfEveryProgram() throws IOException {
        long others = cell("## Heaps", "other programs", 2).orElseThrow();
        assertThat(Files.readAllLines(Build.HOME.resolve("dist/src/main/tree/usr/lib/quorate/programs")))
                .filteredOn(line -> line.matches("\\w\\S* +(daemon|respawn|tool) .*")).map(line -> line.split(" +"))
                .isNotEmpty().allSatisfy(program -> assertThat(cell("## Heaps", "`" + program[0] + "`", 2)
                        .orElse(others)).as(program[0]).isEqualTo(amount(program[2])));
    }

    private static Optional<Long> cell(String heading, String row, int column) throws IOException {
        return Files.readAllLines(Build.HOME.resolve("docs/sizes.md")).stream()
                .dropWhile(line -> !line.equals(heading)).filter(line -> line.startsWith("|") && line.contains(row))
                .findFirst().map(line -> amount(line.split("\\|")[column]));
    }

    private static long amount(String text) {
        String unit = text.toUpperCase(Locale.ROOT).replaceAll("[^KMG]", "");
        return Long.parseLong(text.replaceAll("\\D", "")) << 10 * List.of("", "K", "M", "G").indexOf(unit);
    }
}
