package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The safety violations that a test has found: a resource or an exclusive lock on two nodes, or a lost commit. They go
 * to a file that fails the build, even if the test passes when it is run again. A test reports through an
 * {@link OwnerWatch} or {@link #assertNone}.
 */
public final class Violations {
    /** Maven removes it before the tests and checks it after them. */
    static final Path FILE = Build.HOME.resolve("testing/system/target/violations");

    private final Path file;
    private final String test;
    private final Set<String> recorded = new HashSet<>();

    private Violations(Path file, String test) {
        this.file = file;
        this.test = test;
    }

    /** Fails the test and the build if there is a finding; each is one line that says what was seen. */
    public static void assertNone(List<String> findings) {
        assertNone(findings, FILE);
    }

    static void assertNone(List<String> findings, Path file) {
        ofCallingTest(file).record(findings);
        assertThat(findings).as("safety violations").isEmpty();
    }

    /** Names the findings after the outermost caller among our own classes. */
    static Violations ofCallingTest(Path file) {
        return new Violations(file, StackWalker.getInstance().walk(frames -> frames
                .filter(frame -> frame.getClassName().startsWith("org.quorate."))
                .map(frame -> frame.getClassName() + "#" + frame.getMethodName()).toList().getLast()));
    }

    /** Appends each new finding at once, because the test's JVM may be killed later. */
    void record(List<String> findings) {
        for (String finding : findings) {
            if (recorded.add(finding)) {
                try {
                    Files.writeString(file, test + ": " + finding + "\n", StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot record a safety violation: " + finding, e);
                }
            }
        }
    }
}
