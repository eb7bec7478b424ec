package org.quorate.systemtest.kit;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;

/** The packages under test. */
public final class Packages {
    public static final Path BUILT = Build.HOME.resolve("dist/target/packages");
    /** A shell line that saves the time for start-up caches. */
    public static final String NO_CACHES = "echo STARTUP_CACHES=no > /etc/default/cluster";
    /** A shell line that gives a machine a Java of its own, {@code /usr/lib/jvm/runtime}. */
    public static final String UNPACK_JAVA = "mkdir -p /usr/lib/jvm && dpkg-deb -x /usr/src/quorate/*runtime*.deb"
            + " /tmp/java && mv /tmp/java/usr/lib/quorate/runtime /usr/lib/jvm";
    /** What an rpm must provide to stand for a system with the oldest glibc that is supported. */
    public static final String RPM_SYSTEM = "Provides: /bin/sh /etc/init.d /usr/bin/ps /usr/sbin/ip /usr/sbin/useradd"
            + " coreutils diffutils findutils gawk glibc = 2.28 grep gzip iputils libstdc++.so.6()(64bit)"
            + " libz.so.1()(64bit) pam psmisc sed tar util-linux";

    /** Each build empties this folder. */
    private static final Path STAGE = Build.HOME.resolve("dist/packaging/target/stage");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private interface Maker {
        void fill(Path folder) throws IOException;
    }

    private Packages() {}

    /** The packages of one format, {@code deb} or {@code rpm}, with a higher release number. */
    public static Path nextRelease(String format) throws IOException {
        return oncePerBuild("next-" + format, folder -> Output.of(LIMIT, List.of("sh",
                Build.HOME + "/dist/packaging/src/main/packages/packager.sh", Build.HOME.toString(), folder.toString(),
                Version.NUMBER + "-999", "2026-02-01T00:00:00Z", "Test <root@localhost>", format)).text());
    }

    /**
     * Class data archives of the JDK, for the folder {@code lib/server} of the packaged runtime. A distribution's Java
     * has such archives and that runtime has none. Programs without start-up caches start faster with them.
     */
    public static Path jdkArchives() throws IOException {
        return oncePerBuild("jdk-archives", folder -> {
            Path runtime = STAGE.resolve("quorate-runtime/all/usr/lib/quorate/runtime");
            var classes = new ArrayList<>(Files.readAllLines(runtime.resolve("lib/classlist")));
            try (var base = ModuleFinder.ofSystem().find("java.base").orElseThrow().open()) {
                base.list().filter(name -> name.endsWith(".class") && name.contains("/"))
                        .forEach(name -> classes.add(name.replace(".class", "")));
            }
            Path list = Files.write(folder.resolve("classlist"), classes);
            // Commands run with compact object headers, and daemons without.
            Map.of("classes.jsa", "-", "classes_coh.jsa", "+").forEach((archive, compact) -> Output.of(LIMIT,
                    List.of(runtime + "/bin/java", "-Xshare:dump", "-XX:" + compact + "UseCompactObjectHeaders",
                            "-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + folder.resolve(archive)))
                    .text());
        });
    }

    private static synchronized Path oncePerBuild(String name, Maker maker) throws IOException {
        Path made = STAGE.resolve("quorate").resolve(name);
        if (!Files.exists(made)) {
            Path folder = Files.createTempDirectory(made.getParent(), name);
            maker.fill(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(folder, made);
        }
        return made;
    }
}
