package org.quorate.simulation;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.testing.SourceTree;

/** A search by Spin through one of the small models, each of which is a single file in a folder of its name. */
final class SpinSearch {
    private SpinSearch() {}

    /** Returns Spin's output. Skips the test on a machine without Spin. */
    static String run(String model, Path folder, String... options) throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v spin && command -v gcc").start().waitFor() == 0,
                "needs spin and gcc");
        String file = model + ".pml";
        Files.copy(SourceTree.at("testing/model/" + model + "/" + file), folder.resolve(file));
        var command = Stream.of(Stream.of("spin"), Stream.of(options), Stream.of("-search", "-n", file))
                .flatMap(words -> words).toList();
        var search = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(search.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
