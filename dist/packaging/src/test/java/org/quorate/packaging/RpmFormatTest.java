package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.eclipse.packager.rpm.build.RpmBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The real rpm installs an init script into an empty root, with each distribution's layout. */
class RpmFormatTest {
    private static final String SCRIPT = "#!/bin/sh\necho new\n";

    @TempDir
    Path folder;
    private Path root;

    /** As the packages chkconfig and insserv-compat make it. */
    enum Layout {
        RHEL("/etc/rc.d/init.d", "/etc/init.d", "rc.d/init.d"),
        SUSE("/etc/init.d", "/etc/rc.d", "init.d");

        private final String directory;
        private final String link;
        private final String target;

        Layout(String directory, String link, String target) {
            this.directory = directory;
            this.link = link;
            this.target = target;
        }
    }

    @BeforeEach
    void makeRoot() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/rpm")) && System.getProperty("user.name").equals("root"),
                "needs rpm, and root for its chroot");
        root = Files.createDirectory(folder.resolve("root"));
    }

    @ParameterizedTest
    @EnumSource
    void installsTogetherWithTheSystemsPackageAndLeavesItsLinkAlone(Layout layout) throws Exception {
        rpm("-i", quorate(), system(layout));

        assertThat(root.resolve("etc/init.d/cman")).hasContent(SCRIPT).isExecutable();
        assertThat(Path.of(root + layout.link)).isSymbolicLink();

        rpm("-e", "quorate");

        assertThat(Path.of(root + layout.directory)).isEmptyDirectory();
        assertThat(Path.of(root + layout.link)).isSymbolicLink();
    }

    /** Releases up to 0.5.0 named the scripts by RHEL's directory. */
    @ParameterizedTest
    @EnumSource
    void anUpgradeReplacesTheScriptOfAnOlderRelease(Layout layout) throws Exception {
        Path older = folder.resolve("older.rpm");
        try (var rpm = new RpmBuilder("quorate", "0.5.0", "1", "noarch", older)) {
            rpm.newContext().addFile("/etc/rc.d/init.d/cman", "#!/bin/sh\necho old\n".getBytes(UTF_8));
            rpm.build();
        }
        rpm("-i", system(layout));
        rpm("-i", older.toString());

        rpm("-U", quorate());

        try (var files = Files.walk(root.resolve("etc"))) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(Path.of(root + layout.directory, "cman"));
        }
        assertThat(root.resolve("etc/init.d/cman")).hasContent(SCRIPT);
    }

    private String quorate() throws IOException {
        var release = new Release("0.6.0-1", Instant.parse("2026-01-01T00:00:00Z"), "Test <root@localhost>");
        var properties = new Properties();
        properties.put("rpm.depends", String.join(", ", Recipe.read(Path.of("src/main/packages/quorate"), release)
                .list("rpm.depends").stream().filter(name -> name.startsWith("/etc/")).toList()));
        var payload = new Payload();
        payload.addText("/etc/init.d/cman", SCRIPT);
        new RpmFormat(new Recipe(folder.resolve("quorate"), properties, release), payload).write(folder);
        return folder.resolve("quorate-0.6.0-1.noarch.rpm").toString();
    }

    private String system(Layout layout) throws IOException {
        Path file = folder.resolve("system.rpm");
        try (var rpm = new RpmBuilder("system", "1", "1", "noarch", file)) {
            rpm.newContext().addDirectory(layout.directory);
            rpm.newContext().addSymbolicLink(layout.link, layout.target);
            rpm.build();
        }
        return file.toString();
    }

    private void rpm(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("rpm", "--root", root.toString(), "--dbpath", "/var/lib/rpm"));
        command.addAll(List.of(arguments));
        var rpm = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(rpm.getInputStream().readAllBytes(), UTF_8);
        assertThat(rpm.waitFor()).as(output).isZero();
    }
}
