package org.quorate.packaging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes a .deb and an .rpm for each directory in STAGE, one .tar.gz of them all, and their bill of materials.
 *
 * <p>{@code Packager STAGE SOURCE-TREE OUTPUT-DIRECTORY VERSION-RELEASE TIMESTAMP MAINTAINER [deb|rpm|tar]}
 */
public final class Packager {
    private final Path source;
    private final Release release;

    private interface PackageFile {
        void write() throws IOException;
    }

    Packager(Path source, Release release) {
        this.source = source;
        this.release = release;
    }

    /** Writes the packages of the named format, or of all formats. */
    public static void main(String[] args) throws IOException {
        new Packager(Path.of(args[1]), new Release(args[3], Instant.parse(args[4]), args[5]))
                .write(Path.of(args[0]), Path.of(args[2]), format -> args.length == 6 || format.equals(args[6]));
    }

    /** Compressing takes nearly all the time, so the files are written side by side. */
    void write(Path staged, Path output, Predicate<String> wanted) throws IOException {
        var everything = new Payload();
        var materials = new BillOfMaterials(release,
                Files.readString(source.resolve("dist/packaging/target/bundled-libraries")),
                source.resolve("dist/packaging/src/main/packages/libraries"));
        var files = new ArrayList<PackageFile>();
        try (var stages = Files.list(staged)) {
            for (Path stage : stages.sorted().toList()) {
                var recipe = Recipe.read(source.resolve("dist/packaging/src/main/packages/" + stage.getFileName()),
                        release);
                if (wanted.test("deb")) {
                    files.add(() -> new DebFormat(recipe, payload(recipe, stage, "deb")).write(output));
                }
                if (wanted.test("rpm")) {
                    files.add(() -> new RpmFormat(recipe, payload(recipe, stage, "rpm")).write(output));
                }
                everything.entries().putAll(payload(recipe, stage, "tar").entries());
                materials.add(recipe, stage);
            }
        }
        if (wanted.test("tar")) {
            String name = "quorate-" + release.version() + "." + everything.architecture().rpm() + ".tar.gz";
            files.add(() -> Files.write(output.resolve(name),
                    TarFormat.bytes(everything.withoutSystemDirectories(), release.time())));
        }
        writeAll(files);
        Files.writeString(output.resolve("quorate-" + release.version() + ".cdx.json"), materials.json());
    }

    private static void writeAll(List<PackageFile> files) throws IOException {
        try {
            files.parallelStream().forEach(file -> {
                try {
                    file.write();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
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
