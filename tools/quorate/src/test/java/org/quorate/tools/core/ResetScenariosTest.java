package org.quorate.tools.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays every file of the folder {@code scenarios}. {@link ResetScenario} describes their lines. */
class ResetScenariosTest {
    static List<String> names() throws IOException, URISyntaxException {
        try (var files = Files.list(folder())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void theEffectsAreThoseOfTheFile(String name) throws IOException, URISyntaxException {
        var lines = Files.readAllLines(folder().resolve(name));

        assertThat(new ResetScenario().play(lines)).isEqualTo(lines);
    }

    @Test
    void everyEffectOccursInSomeScenario() throws IOException, URISyntaxException {
        var seen = new ArrayList<Class<?>>();
        for (String name : names()) {
            var scenario = new ResetScenario();
            scenario.play(Files.readAllLines(folder().resolve(name)));
            scenario.effects().forEach(effect -> seen.add(effect.getClass()));
        }

        assertThat(seen).containsAll(Stream.of(ResetEffect.class.getPermittedSubclasses())
                .flatMap(kind -> Stream.of(kind.getPermittedSubclasses())).toList());
    }

    private static Path folder() throws URISyntaxException {
        return Path.of(ResetScenariosTest.class.getResource("scenarios").toURI());
    }
}
