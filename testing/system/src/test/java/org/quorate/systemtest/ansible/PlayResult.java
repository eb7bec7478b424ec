package org.quorate.systemtest.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * How a run of ansible-playbook has ended.
 *
 * @param log the file that has the output, which is too long for the message of a failure
 */
record PlayResult(int status, String output, Path log) {
    private static final Pattern RECAP = Pattern.compile("(?m)^(\\w+) +: ok=\\d+ +changed=(\\d+) ");
    private static final int HOST_FAILED = 2;

    PlayResult succeeded() {
        assertThat(status).as("exit status; see %s", log).isZero();
        return this;
    }

    PlayResult failed() {
        assertThat(status).as("exit status; see %s", log).isEqualTo(HOST_FAILED);
        return this;
    }

    PlayResult said(String... texts) {
        assertThat(texts).as("see %s", log).allMatch(output::contains, "is in the output");
        return this;
    }

    PlayResult withheld(List<String> secrets) {
        assertThat(secrets).as("see %s", log).noneMatch(output::contains);
        return this;
    }

    /** The nodes for which the recap counts a change. */
    List<String> changed() {
        var recap = RECAP.matcher(output).results().toList();
        assertThat(recap).as("the recap in %s", log).isNotEmpty();
        return recap.stream().filter(line -> !line.group(2).equals("0")).map(line -> line.group(1)).toList();
    }
}
