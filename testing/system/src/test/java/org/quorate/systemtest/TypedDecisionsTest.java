package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;

/**
 * The commands and the console decide by typed values. A status holds its states as text for display, and the compiler
 * would not notice a misspelt state, or a name that is taken from the wrong place of a problem.
 */
class TypedDecisionsTest {
    private static final String TEXT = "\\.(?:state|role|stateOf)\\(\\w*\\)";
    private static final String WORD = "\"(?i:member|lost|offline|dead|leaving|joining|disallowed|primary|replica"
            + "|start(?:ed|ing)|stopp(?:ed|ing)|failed|disabled|recover(?:able|ing)|migrating|unknown)\"";
    private static final Pattern BY_TEXT = Pattern.compile(String.join("|",
            TEXT + "\\s*\\.(?:equals\\w*|matches|startsWith)\\(" + WORD,
            WORD + "\\)?\\s*\\.(?:equals|contains)\\([\\w.()]*" + TEXT,
            "switch \\([\\w.()]*" + TEXT + "\\) \\{[^}]*?case " + WORD,
            "\\b(?:one|problem|finding)\\.names\\(\\)\\s*\\.get"));

    @Test
    void noCommandDecidesByTheTextOfAStateOrThePositionOfAName() throws IOException {
        var found = new ArrayList<String>();
        for (String module : List.of("common/config", "common/runtime", "common/checks", "common/status",
                "tools/shared", "tools/import", "tools/rhcs", "tools/quorate", "conga")) {
            for (Path source : DocumentationTest.files(Build.HOME.resolve(module + "/src/main/java"), ".java")) {
                BY_TEXT.matcher(Files.readString(source)).results()
                        .forEach(match -> found.add(source.getFileName() + ": " + match.group()));
            }
        }
        assertThat(found).as("use the typed accessors of ClusterStatus and HealthProblem").isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        one.state().equals("started")                     | true
        status.stateOf(one).equals("failed")              | true
        "primary".equals(one.role())                      | true
        List.of("lost", "offline").contains(node.state()) | true
        switch (node.state()) { case "Dead" -> 1; }       | true
        problem.names().get(1)                            | true
        status.is(one, ServiceState.STARTED)              | false
        List.of(node.name(), node.state())                | false
        """)
    void recognisesADecisionByText(String code, boolean byText) {
        assertThat(BY_TEXT.matcher(code).find()).isEqualTo(byText);
    }
}
