package org.quorate.dist.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Writes a .deb and an .rpm for each directory in {@code dist/target/stage}, and one .tar.gz of them all.
 *
 * <p>{@code Packager SOURCE-TREE OUTPUT-DIRECTORY VERSION-RELEASE TIMESTAMP MAINTAINER}
 */
public final class Packager {
    private final Path source;
    private final Release release;

    Packager(Path source, Release release) {
        this.source = source;
        this.release = release;
    }

    /** Writes all packages. */
    public static void main(String[] args) throws IOException {
        new Packager(Path.of(args[0]), new Release(args[2], Instant.parse(args[3]), args[4])).write(Path.of(args[1]));
    }

    void write(Path output) throws IOException {
        var everything = new Payload();
        try (var stages = Files.list(source.resolve("dist/target/stage"))) {
            for (Path stage : stages.sorted().toList()) {
                var recipe = Recipe.read(source.resolve("dist/src/main/packages/" + stage.getFileName()), release);
                new DebFormat(recipe, payload(recipe, stage, "deb")).write(output);
                new RpmFormat(recipe, payload(recipe, stage, "rpm")).write(output);
                everything.entries().putAll(payload(recipe, stage, "tar").entries());
            }
        }
        Files.write(output.resolve("quorate-" + release.version() + "." + RpmFormat.machine() + ".tar.gz"),
                TarFormat.bytes(everything.withoutSystemDirectories(), release.time()));
    }

    private Payload payload(Recipe recipe, Path stage, String format) throws IOException {
        var payload = new Payload();
        payload.addTree(stage.resolve("all"));
        payload.addTree(stage.resolve(format));
        payload.addText("/usr/share/doc/" + recipe.name() + "/copyright",
                Copyright.text(recipe, stage, source.resolve("LICENSE")));
        return payload;
    }
}
