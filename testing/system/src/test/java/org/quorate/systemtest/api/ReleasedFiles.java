package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.systemtest.kit.Build;

/** Files as they were in a release. */
final class ReleasedFiles {
    private ReleasedFiles() {}

    /** Copies a file or folder of a commit below a folder, and returns the copy. A shallow clone skips the test. */
    static Path extract(String commit, String path, Path folder) throws IOException, InterruptedException {
        assumeTrue(git("cat-file", "-e", commit + "^{commit}").start().waitFor() == 0,
                "needs git's history back to " + commit + ": git fetch --unshallow");
        Files.createDirectories(folder);
        var tar = new ProcessBuilder("tar", "-xf", "-", "-C", folder.toString());
        for (var process : ProcessBuilder.startPipeline(List.of(git("archive", commit, path), tar))) {
            assertThat(process.waitFor()).as("extracting %s from %s", path, commit).isZero();
        }
        return folder.resolve(path);
    }

    private static ProcessBuilder git(String... arguments) {
        var command = new ArrayList<>(List.of("git", "-c", "safe.directory=*", "-C", Build.HOME.toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }
}
