package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The installed trees of earlier releases, built from git's history. */
public final class Releases {
    /** The commit of 0.1.0. */
    public static final String FIRST = "0f321f5";
    /** The commit of 0.2.0. */
    public static final String SECOND = "3aa7ea56";
    /** The commit of 0.3.0. */
    public static final String THIRD = "d4624bc0";
    /** The last release, which today's build must stay compatible with. It moves at each release. */
    public static final String LAST = THIRD;

    private static final int TOO_SHORT = 3;

    private Releases() {}

    /** The tree of a release; {@code -Dquorate.former.COMMIT} names one that is built already. */
    public static synchronized Path tree(String commit) throws Exception {
        String given = System.getProperty("quorate.former." + commit);
        if (given != null) {
            return Path.of(given);
        }
        Needs.tree();
        Path target = Build.HOME.resolve("system-tests/target");
        Path folder = target.resolve("former-" + commit);
        int status = new ProcessBuilder("sh", Build.HOME + "/system-tests/src/test/site/former.sh",
                Build.HOME.toString(), commit, folder.toString()).redirectErrorStream(true)
                .redirectOutput(target.resolve("former.log").toFile()).start().waitFor();
        assumeTrue(status != TOO_SHORT, "needs git's history back to " + commit + ": git fetch --unshallow");
        assertThat(status).as("see %s/former.log", target).isZero();
        return folder.resolve("dist/target/root");
    }
}
