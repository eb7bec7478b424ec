package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** How a program ended, and what it said. */
public record Ended(List<String> command, int status, String out, String err) {
    /** It did what it should, without a word of complaint. */
    public Ended well() {
        assertThat(status).as("%s", this).isZero();
        // Whether a join reports its progress, or gets ahead of its peer's, depends on the load of the machine.
        assertThat(err.lines().filter(line ->
                !line.matches("cman_tool: (still waiting|continuing without quorum): .*")))
                .as("%s", this).isEmpty();
        return this;
    }

    /** It said in one line on standard error what is the matter, and no more. */
    public Ended refused(int expected, String... parts) {
        return refusedInLines(1, expected, parts);
    }

    /** As {@link #refused}, in so many lines; empty ones, which RHCS had here and there, do not count. */
    public Ended refusedInLines(int lines, int expected, String... parts) {
        assertThat(status).as("%s", this).isEqualTo(expected);
        assertThat(err.lines().filter(line -> !line.isBlank())).as("%s", this).hasSize(lines);
        for (String part : parts) {
            assertThat(err).as("%s", this).contains(part);
        }
        return plain();
    }

    /** A user's mistake, or the world's, gives no stack trace and no name of a class. */
    public Ended plain() {
        assertThat(err + out).as("%s", this).doesNotContain("\tat ", "Exception", "org.quorate", "java.");
        return this;
    }
}
