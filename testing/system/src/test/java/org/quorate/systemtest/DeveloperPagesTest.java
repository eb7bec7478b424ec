package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Modules;

/** The pages for developers name only classes and methods that exist. */
class DeveloperPagesTest {
    /** A name such as {@code Worker}, {@code Services.on} or {@code TrioTest#someCase}, alone between backticks. */
    private static final Pattern MENTION = Pattern.compile("`([A-Z]+[a-z]\\w*(?:[.#]\\w+)*)(?:\\([^`]*\\))?`");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:/?\\*|//).*");
    private static final Pattern WORD = Pattern.compile("\\w+");
    /** Names of other programs' settings, which look like ours. */
    private static final Set<String> FOREIGN = Set.of("RebootWatchdogSec");

    @Test
    void everyNameOccursInTheCode() throws IOException {
        Set<String> words = wordsOfTheCode();
        var pages = new ArrayList<>(files(Build.HOME.resolve("docs/dev"), ".*\\.md"));
        pages.add(Build.HOME.resolve("CONTRIBUTING.md"));
        var unknown = new ArrayList<String>();
        for (Path page : pages) {
            MENTION.matcher(Files.readString(page)).results().map(mention -> mention.group(1))
                    .filter(name -> !FOREIGN.contains(name) && !words.containsAll(List.of(name.split("[.#]"))))
                    .forEach(name -> unknown.add(page.getFileName() + " names " + name));
        }

        assertThat(unknown).as("names that no source has outside its comments").isEmpty();
    }

    private static Set<String> wordsOfTheCode() throws IOException {
        var words = new HashSet<String>();
        for (Path sources : Modules.folders(Build.HOME, "src")) {
            for (Path file : files(sources, ".*\\.java")) {
                WORD.matcher(COMMENT.matcher(Files.readString(file)).replaceAll("")).results()
                        .map(MatchResult::group).forEach(words::add);
            }
        }
        return words;
    }

    private static List<Path> files(Path folder, String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(pattern)).toList();
        }
    }
}
