package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;

/** Checks the links of the documentation, its translations, and the messages that it quotes. */
class DocumentationTest {
    private static final Path DOCS = Build.HOME.resolve("docs");

    @Test
    void linksLeadToExistingFilesAndHeadings() throws IOException {
        var pages = new ArrayList<>(files(DOCS, ".md"));
        List.of("README.md", "README.zh-CN.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md")
                .forEach(name -> pages.add(Build.HOME.resolve(name)));
        assertThat(brokenLinks(pages)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"README", "docs/getting-started", "docs/amha"})
    void chinesePagesHaveTheSameCommandsAndOutput(String page) throws IOException {
        Path english = Build.HOME.resolve(page + ".md");
        Path chinese = Build.HOME.resolve(page + ".zh-CN.md");
        String codeWithoutComment = "(?m)^ {4}(.*?)(?: {2,}# .*)?$";
        String codeInText = "`([^`]+)`";

        assertThat(matches(chinese, codeWithoutComment)).isNotEmpty().isEqualTo(matches(english, codeWithoutComment));
        assertThat(matches(chinese, codeInText)).hasSameElementsAs(matches(english, codeInText));
    }

    @Test
    void troubleshootingQuotesExistingMessages() throws IOException {
        var missing = new ArrayList<>(matches(DOCS.resolve("troubleshooting.md"), "(?m)^\\| \"([^\"]+)\""));
        assertThat(missing).isNotEmpty();
        for (String module : matches(Build.HOME.resolve("pom.xml"), "<module>(.*)</module>")) {
            Path src = Build.HOME.resolve(module).resolve("src");
            for (Path source : Stream.concat(files(src, ".java").stream(), files(src, ".sh").stream()).toList()) {
                if (source.startsWith(src.resolve("test"))) {
                    continue;
                }
                String joinedLiterals = Files.readString(source).replaceAll("\"\\s+\\+ \"", "");
                missing.removeIf(joinedLiterals::contains);
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void manualPagesHaveNoTables() throws IOException {
        for (Path page : files(DOCS.resolve("man"), ".md")) {
            assertThat(matches(page, "(?m)^(\\|.*)")).as("%s: man(1) would show raw Markdown", page).isEmpty();
        }
    }

    static List<String> brokenLinks(List<Path> pages) throws IOException {
        var broken = new ArrayList<String>();
        for (Path page : pages) {
            for (String link : matches(page, "\\]\\(([^):]+)\\)")) {
                String[] parts = link.split("#");
                Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
                if (!Files.exists(target) || (parts.length > 1 && !anchors(target).contains(parts[1]))) {
                    broken.add(link + " in " + page);
                }
            }
        }
        return broken;
    }

    private static List<String> anchors(Path page) throws IOException {
        return matches(page, "(?m)^#+ (.*)").stream().map(DocumentationTest::anchor).toList();
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static List<String> matches(Path file, String regex) throws IOException {
        return Pattern.compile(regex).matcher(Files.readString(file)).results().map(found -> found.group(1)).toList();
    }

    static List<Path> files(Path directory, String suffix) throws IOException {
        try (var all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
