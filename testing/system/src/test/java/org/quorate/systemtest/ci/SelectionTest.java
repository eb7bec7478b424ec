package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The tests of this repository, and the parts that the scripts give them. */
class SelectionTest {
    private static final String RESEEDED = "nightly reseeded";
    /** The parts that repeat tests of other parts. */
    private static final Set<String> REPEATING = Set.of(RESEEDED, "nightly bash");
    private static final String HOW_TO_TAG = """
            A nightly test needs @Tag("nightly") and exactly one @Tag("part-NAME"), such as @Tag("part-postgres").
            Write the part's tag on the class, in its own file. Only if the class has tests of several parts, write it
            on each nightly method instead. ".ci/nightly --help" lists the names; leave out a number at the end.
            A new part is a row in .ci/nightly-parts. Any other test needs no part's tag; see CONTRIBUTING.md.""";

    private static List<DeclaredCase> cases;
    private static List<Part> parts;

    private record Part(String name, List<String> terms, Set<String> sources) {
        boolean runs(DeclaredCase test) {
            return sources.contains(test.source())
                    && terms.stream().allMatch(tag -> test.tags().contains(tag.replace("!", "")) != tag.contains("!"));
        }
    }

    @BeforeAll
    static void read() throws IOException {
        Needs.programs("git", "bash");
        cases = DeclaredCase.all(Build.HOME);
        parts = new ArrayList<>(List.of(new Part("run quick", List.of("!system", "!installed", "!nightly"),
                cases.stream().map(DeclaredCase::source).collect(Collectors.toSet()))));
        addParts("run");
        addParts("nightly", "--release");
    }

    private static void addParts(String tier, String... options) {
        var command = Stream.concat(Stream.of(Build.HOME + "/.ci/" + tier, "--tests"), Stream.of(options)).toList();
        Output.of(Duration.ofMinutes(2), command).text().lines().map(line -> line.split(":", -1)).forEach(row ->
                parts.add(new Part(tier + " " + row[0], List.of(row[1].split(" & ")), Set.of(row[2].split(" ")))));
    }

    private static List<String> partsOf(DeclaredCase test) {
        return parts.stream().filter(part -> part.runs(test)).map(Part::name).toList();
    }

    /** Without the parts that repeat it, and with only the first of several parts that share its cases. */
    private static List<String> ownParts(DeclaredCase test) {
        return partsOf(test).stream().filter(part -> !REPEATING.contains(part) && !part.matches(".*-[2-9]")).toList();
    }

    private static Stream<String> partsOf(String name) {
        return cases.stream().filter(test -> test.name().equals(name) || test.name().startsWith(name + "#"))
                .flatMap(test -> partsOf(test).stream());
    }

    @Test
    void everyTestHasExactlyOnePart() {
        var wrong = cases.stream().filter(test -> ownParts(test).size() != 1)
                .map(test -> test.name() + " in " + test.source() + " has the parts " + ownParts(test)).toList();

        assertThat(cases).isNotEmpty();
        assertThat(wrong).withFailMessage(() -> String.join("\n", wrong) + "\n" + HOW_TO_TAG).isEmpty();
    }

    @Test
    void everyTagIsReadByAScript() {
        var read = parts.stream().flatMap(part -> part.terms().stream()).map(term -> term.replace("!", ""))
                .collect(Collectors.toSet());
        var wrong = cases.stream().flatMap(test -> test.tags().stream().filter(tag -> !read.contains(tag))
                .map(tag -> test.source() + " has the tag \"" + tag + "\", which no part reads")).distinct().toList();

        assertThat(wrong).withFailMessage(() -> String.join("\n", wrong) + "\n" + HOW_TO_TAG).isEmpty();
    }

    @Test
    void aSourceThatNamesAPartHasANightlyTest() {
        assertThat(cases.stream().filter(test -> test.tags().stream().anyMatch(tag -> tag.startsWith("part-")))
                .map(DeclaredCase::source).distinct()).as(HOW_TO_TAG).isSubsetOf(cases.stream()
                .filter(test -> test.tags().contains("nightly")).map(DeclaredCase::source).toList());
    }

    @Test
    void everyPartHasATest() {
        assertThat(parts.stream().filter(part -> cases.stream().noneMatch(part::runs)).map(Part::name)).isEmpty();
    }

    @Test
    void theSimulationsOfCiRunAgainWithFreshSeeds() {
        assertThat(List.of("SeedsTest", "PreviewHoldsTest", "VerdictHoldsTest", "SimulationTest", "LockClusterTest"))
                .allMatch(name -> partsOf(name).anyMatch(RESEEDED::equals));
    }

    @Test
    void theTestOfEachFeatureRunsInCi() throws IOException {
        String table = Files.readString(Build.HOME.resolve("CONTRIBUTING.md")).split("## What CI covers")[1]
                .split("\n## ")[0];

        assertThat(Pattern.compile("`([A-Z][\\w#]+)`[, ]+(?=[`|])").matcher(table).results().map(one -> one.group(1)))
                .isNotEmpty().allMatch(name -> partsOf(name).anyMatch(part -> part.startsWith("run ")));
    }
}
