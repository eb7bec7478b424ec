package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** A Debian package, as deb(5) describes it. */
record DebFormat(Recipe recipe, Payload payload) {
    void write(Path directory) throws IOException {
        var release = recipe.release();
        Path file = directory.resolve(recipe.name() + "_" + release.version() + "_" + architecture() + ".deb");
        try (var archive = new ArArchiveOutputStream(Files.newOutputStream(file))) {
            add(archive, "debian-binary", "2.0\n".getBytes(UTF_8));
            add(archive, "control.tar.gz", TarFormat.bytes(controlFiles(), release.time()));
            add(archive, "data.tar.gz", TarFormat.bytes(payload, release.time()));
        }
    }

    private void add(ArArchiveOutputStream archive, String name, byte[] bytes) throws IOException {
        long time = recipe.release().time().getEpochSecond();
        archive.putArchiveEntry(new ArArchiveEntry(name, bytes.length, 0, 0, 0100644, time));
        archive.write(bytes);
        archive.closeArchiveEntry();
    }

    private Payload controlFiles() throws IOException {
        var control = new Payload();
        control.addText("/control", control());
        addLines(control, "/conffiles", payload.files().keySet().stream().filter(path -> path.startsWith("/etc/")));
        addLines(control, "/md5sums", payload.files().entrySet().stream()
                .map(file -> DigestUtils.md5Hex(file.getValue().bytes()) + "  " + file.getKey().substring(1)));
        addLines(control, "/triggers", recipe.list("triggers").stream().map(path -> "interest-noawait " + path));
        if (recipe.hasScripts()) {
            for (String step : List.of("preinst", "postinst", "prerm", "postrm")) {
                control.addText("/" + step, recipe.script("deb", step));
            }
        }
        return control;
    }

    private static void addLines(Payload control, String name, Stream<String> lines) {
        String text = lines.map(line -> line + "\n").collect(Collectors.joining());
        if (!text.isEmpty()) {
            control.addText(name, text);
        }
    }

    private String control() {
        long kibibytes = payload.files().values().stream().mapToLong(file -> file.bytes().length / 1024 + 1).sum();
        String libc = payload.glibc().map(version -> ", libc6 (>= " + version + ")").orElse("");
        return Stream.of("Package: " + recipe.name(),
                "Version: " + recipe.release().version(),
                "Architecture: " + architecture(),
                "Maintainer: " + recipe.release().maintainer(),
                "Installed-Size: " + kibibytes,
                "Depends: " + recipe.text("deb.depends") + libc,
                "Recommends: " + recipe.text("deb.recommends"),
                "Suggests: " + recipe.text("deb.suggests"),
                "Conflicts: " + recipe.text("deb.conflicts"),
                "Section: admin",
                "Priority: optional",
                "Description: " + recipe.text("summary") + "\n" + recipe.text("description").indent(1))
                .filter(field -> !field.endsWith(": ")).collect(Collectors.joining("\n"));
    }

    private String architecture() {
        return payload.architecture().deb();
    }
}
