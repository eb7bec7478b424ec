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

    private static Stream<String> partsOf(String name) {
        return cases.stream().filter(test -> test.name().equals(name) || test.name().startsWith(name + "#"))
                .flatMap(test -> partsOf(test).stream());
    }

    @Test
    void everyTestHasExactlyOnePart() {
        assertThat(cases).isNotEmpty().allSatisfy(test ->
                assertThat(partsOf(test)).filteredOn(part -> !REPEATING.contains(part) && !part.matches(".*-[2-9]"))
                .hasSize(1));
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

    @Test
    void theTableOfSubjectsNamesExistingParts() throws IOException {
        var patterns = Files.readAllLines(Build.HOME.resolve(".ci/subjects")).stream()
                .filter(line -> !line.startsWith("#")).flatMap(line -> Stream.of(line.split(" +")).skip(1));

        assertThat(patterns).allMatch(pattern ->
                parts.stream().anyMatch(part -> part.name().matches("nightly " + pattern.replace("*", ".*"))));
    }
}
