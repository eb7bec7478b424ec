package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The subjects by which {@code .ci/nightly --since} chooses parts, compared with the files that their tests use. */
class SubjectsTest {
    @BeforeAll
    static void needs() {
        Needs.programs("bash");
    }

    @Test
    void aChangeToAnyFileThatAPartUsesChoosesThatPart() throws IOException {
        var graph = new SourceGraph(Build.HOME);
        var reached = new TreeMap<String, Map<String, String>>();
        nightly(Stream.of("--release", "--tests"))
                .forEach(row -> reached.put(row[0], graph.reachedFrom(List.of(row[2].split(" ")))));
        var places = reached.values().stream().flatMap(SubjectsTest::productFiles).map(SubjectsTest::placeOf);
        var chosen = nightly(Stream.concat(Stream.of("--affected"), places.distinct()))
                .collect(Collectors.toMap(row -> row[0], row -> Set.of(row[1].split(" "))));

        var missed = new TreeMap<String, String>();
        reached.forEach((part, users) -> productFiles(users).filter(file -> !chosen.get(placeOf(file)).contains(part))
                .forEach(file -> missed.merge("the part " + part + " uses " + file.replaceFirst("/src/.*", "/"),
                        chain(users, file), (one, other) -> one.length() <= other.length() ? one : other)));

        assertThat(chosen).isNotEmpty();
        assertThat(missed.entrySet()).withFailMessage(() -> "Look up the subject of these files in .ci/subjects, and "
                + "add it to the part's row in .ci/nightly-parts:\n" + missed.entrySet().stream()
                .map(one -> one.getKey() + ": " + one.getValue()).collect(Collectors.joining("\n"))).isEmpty();
    }

    @Test
    void bothTablesNameTheSameSubjects() throws IOException {
        var named = rows("nightly-parts").flatMap(row -> Stream.of(row).skip(6));

        assertThat(rows("subjects").map(row -> row[1]).distinct())
                .hasSameElementsAs(Stream.concat(named, Stream.of("all", "none")).toList());
    }

    @Test
    void eachRowOfTheSubjectsIsAboutAnExistingPath() throws IOException {
        assertThat(rows("subjects").map(row -> Build.HOME.resolve(row[0].replaceFirst("\\*.*", ""))))
                .allMatch(Files::exists);
    }

    /** Leaves out the sources of tests, whose users the script finds by itself. */
    private static Stream<String> productFiles(Map<String, String> reached) {
        return reached.keySet().stream().filter(file -> !SourceGraph.isTest(file));
    }

    /** One name stands for all classes of a package, which keeps the script's work short. */
    private static String placeOf(String file) {
        return file.replaceFirst("[^/]*\\.java$", "package-info.java");
    }

    private static String chain(Map<String, String> users, String file) {
        String user = users.get(file);
        return (user.equals(file) ? "" : chain(users, user) + " > ") + file.replaceAll(".*/|\\.java", "");
    }

    private static Stream<String[]> rows(String table) throws IOException {
        return Files.readAllLines(Build.HOME.resolve(".ci").resolve(table)).stream()
                .filter(line -> line.matches("[^# ].*")).map(line -> line.split(" +"));
    }

    private static Stream<String[]> nightly(Stream<String> arguments) {
        var command = Stream.concat(Stream.of(Build.HOME + "/.ci/nightly"), arguments).toList();
        return Output.of(Duration.ofMinutes(2), command).text().lines().map(line -> line.split(":", -1));
    }
}
