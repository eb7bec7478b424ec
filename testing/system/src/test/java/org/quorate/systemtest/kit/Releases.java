package org.quorate.systemtest.kit;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;

/** The installed trees and the packages of earlier releases, built from git's history and kept between builds. */
public final class Releases {
    /** The commit of 0.5.0, which is too old for a rolling upgrade. */
    public static final String FIFTH = "72189349";
    /** The commit of 0.6.0. */
    public static final String SIXTH = "b9f518ce";
    /** The last release, which today's build must stay compatible with. It moves at each release. */
    public static final String LAST = SIXTH;

    private static final int TOO_SHORT = 3;

    private Releases() {}

    /** The tree of a release; {@code -Dquorate.former.COMMIT} names one that is built already. */
    public static Path tree(String commit) {
        String given = System.getProperty("quorate.former." + commit);
        if (given != null) {
            return Path.of(given);
        }
        Needs.tree();
        return builtBy("former.sh", commit);
    }

    /** The folder with the packages of a release. */
    public static Path packages(String commit) {
        return builtBy("former-packages.sh", commit);
    }

    private static Path builtBy(String script, String commit) {
        var built = Output.of(Duration.ofMinutes(20),
                List.of("sh", Build.HOME + "/testing/system/src/test/site/" + script, Build.HOME.toString(), commit));
        assumeTrue(built.status() != TOO_SHORT, "needs git's history back to " + commit + ": git fetch --unshallow");
        return Path.of(built.text());
    }

    /** Puts this build below a root. It replaces each file in one step, as a package manager does. */
    public static void installThisBuild(Path root) throws IOException {
        try (var files = Files.walk(Build.TREE)) {
            for (Path file : files.filter(one -> !Files.isDirectory(one, NOFOLLOW_LINKS)).toList()) {
                Path target = root.resolve(Build.TREE.relativize(file));
                Files.createDirectories(target.getParent());
                Files.move(Files.copy(file, target.resolveSibling(".new"), COPY_ATTRIBUTES, NOFOLLOW_LINKS), target,
                        ATOMIC_MOVE);
            }
        }
    }
}
