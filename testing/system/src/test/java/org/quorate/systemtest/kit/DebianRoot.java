package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;

/** A fresh Debian root file system without Java. It is made once for each build; machines write to their own layer. */
public final class DebianRoot {
    private static final Pattern BOOKKEEPING = Pattern.compile(
            "/(usr/src|var/(cache|lib/(dpkg|apt|units|systemd)|log/(apt|dpkg.log)))(/.*)?|/etc/\\w+-|.*/__pycache__.*");

    private DebianRoot() {}

    /** Makes it the root of a site's machines; skips the test where there are no packages to install in it. */
    static void addTo(Path site) throws IOException {
        addTo(site, "debian-root.sh", "debian-root");
    }

    /** The same for {@link Platform#HARDENED}, with or without the servers of the recipes. */
    static void addHardenedTo(Path site, boolean servers) throws IOException {
        if (servers) {
            addTo(site, "hardened-root.sh", "hardened-servers-root",
                    "--include=podman,crun,busybox-static,postgresql,default-jre-headless,tomcat10");
        } else {
            addTo(site, "hardened-root.sh", "hardened-root");
        }
    }

    private static void addTo(Path site, String script, String name, String... options) throws IOException {
        Path root = Build.HOME.resolve("testing/system/target").resolve(name);
        Needs.root();
        Needs.programs("mmdebstrap", "apt-get");
        assumeTrue(Files.exists(Packages.BUILT), "needs the packages: run mvn package without -Dquorate.quick");
        Output.of(Duration.ofMinutes(30), Stream.concat(
                Stream.of("sh", Build.HOME + "/testing/system/src/test/site/" + script, root.toString()),
                Stream.of(options)).toList()).text();
        Files.createSymbolicLink(site.resolve("base"), root);
    }

    /** A machine's files and directories, without the system's own records and caches. */
    public static Set<String> files(Blade machine) {
        return machine.run("find", "/etc", "/usr", "/var").text().lines()
                .filter(BOOKKEEPING.asMatchPredicate().negate()).collect(Collectors.toCollection(TreeSet::new));
    }
}
