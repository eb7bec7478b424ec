package org.quorate.systemtest.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Page;

/** The pages and sections that tests type from exist. Most of those tests are nightly, and would say so much later. */
class TypedSectionsTest {
    private static final Path DOCS = Build.HOME.resolve("docs");
    private static final Pattern PAGE = Pattern.compile("Page\\.of\\(\"([^\"]+\\.md)\"\\)");
    private static final Pattern SECTION = Pattern.compile("(?:" + PAGE + "|(\\w*))\\s*\\.section\\(\"([^\"]+)\"\\)");

    @Test
    void everyPageThatATestNamesExists() throws IOException {
        var named = new ArrayList<Path>();
        for (Path source : sources()) {
            PAGE.matcher(Files.readString(source)).results().forEach(page -> named.add(DOCS.resolve(page.group(1))));
        }

        assertThat(named).isNotEmpty().allSatisfy(page -> assertThat(page).isRegularFile());
    }

    @Test
    void everySectionThatATestNamesHasCommands() throws IOException {
        var pages = new HashMap<String, Page>();
        for (Path file : files(DOCS, ".md")) {
            String name = DOCS.relativize(file).toString();
            pages.put(name, Page.of(name));
        }
        var found = new HashMap<String, Boolean>();
        for (Path source : sources()) {
            String code = Files.readString(source);
            SECTION.matcher(code).results().forEach(call -> found.put(source.getFileName() + ": " + call.group(),
                    candidates(call, code, pages).stream().anyMatch(page -> !page.section(call.group(3)).isEmpty())));
        }

        assertThat(found).isNotEmpty();
        assertThat(found.keySet()).filteredOn(call -> !found.get(call)).as("sections without commands").isEmpty();
    }

    @Test
    void omissionsInShownOutputStandAlone() throws IOException {
        var shown = new ArrayList<String>();
        for (Path file : files(DOCS, ".md")) {
            Page.of(file.toString()).commands().forEach(command -> shown.addAll(command.printed()));
        }

        assertThat(shown).isNotEmpty().filteredOn(line -> line.matches("(.* )?\\.\\.\\.\\S.*"))
                .as("three dots with punctuation behind them are compared literally").isEmpty();
    }

    /** The pages that a call may mean: the one it names, those assigned to its variable in that file, or else any. */
    private static List<Page> candidates(MatchResult call, String code, Map<String, Page> pages) {
        var names = call.group(1) != null ? List.of(call.group(1))
                : Pattern.compile("\\s" + call.group(2) + " = " + PAGE).matcher(code).results()
                        .map(assignment -> assignment.group(1)).toList();
        return pages.keySet().stream().filter(name -> names.isEmpty() || names.contains(name)).map(pages::get).toList();
    }

    private static List<Path> sources() throws IOException {
        return files(Build.HOME.resolve("testing/system/src/test/java"), ".java");
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
