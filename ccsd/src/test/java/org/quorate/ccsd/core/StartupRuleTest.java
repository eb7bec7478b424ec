package org.quorate.ccsd.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ccsd.core.StartupRule.Heard;
import org.quorate.protocol.cman.NodeName;

/** Which of several configurations a starting ccsd follows. */
class StartupRuleTest {
    /** Such as {@code 5@9}: version 5, agreed on in epoch 9; {@code 5~9}: written on top of what was; {@code 5}. */
    private record Has(int version, Basis basis) {
        static Has parse(String text) {
            var parts = text.split("[@~]");
            return new Has(Integer.parseInt(parts[0]), parts.length == 1 ? Basis.UNKNOWN
                    : new Basis(Long.parseLong(parts[1]), text.contains("@")));
        }

        Candidate candidate() {
            return new Candidate("alpha", version, "of version " + version);
        }
    }

    private static Heard heard(String text) {
        var has = Has.parse(text.replaceAll("[q*]", ""));
        return new Heard(new NodeName("n" + has.version()), text.contains("q"), has.candidate(), has.basis(),
                text.contains("*"));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # mine | others (q: quorate, *: was in force here) | in force | because
          2@5  | 1@3                | 2 | the later agreement
          1@3  | 2@5                | 2 | the later agreement is elsewhere
          5@3  | 2@7                | 2 | the later agreement counts, not the number
          3~5  | 2@5                | 3 | a file put there while all were stopped, on top of the last agreement
          3~5  | 2@9                | 2 | a file on top of an agreement that is not the last
          2@5  | 3~5                | 3 | the other node has that file
          1    | 2                  | 2 | nobody has agreed on anything: the highest version
          2    | 1@3                | 2 | it is not known when mine was agreed on, as after an upgrade
          2    | 2                  | 2 | the same
          2@5  | 1q@3               | 1 | a quorate cluster that never had mine, and whose own was never here
          2@5  | 1q*@3              | 2 | a quorate cluster that was off when mine was agreed on
          2@5  | 1q*@0              | 2 | a new node that started alone with an old file
          2@5  | 3q@0               | 3 | a new node that started alone with a newer file
          2@0  | 1q*@0              | 2 | neither has met every node yet: the higher version
          9@0  | 2q@5               | 2 | a quorate cluster whose own was never here
          3~5  | 2q*@5              | 2 | a quorate cluster comes before any file
          4@5  | 3q*@7              | 3 | a quorate cluster that has gone on
          1@2  | 3@5 2@4 1@2        | 3 | the last of several
        """)
    void theLaterAgreementCounts(String mine, String others, int inForce, String because) {
        var local = Has.parse(mine);
        var heard = Arrays.stream(others.split(" ")).map(StartupRuleTest::heard).toList();
        var followed = StartupRule.toFollow(local.candidate(), local.basis(), heard);
        assertThat(followed.map(one -> one.candidate().version()).orElse(local.version())).as(because)
                .isEqualTo(inForce);
        assertThat(followed.isPresent() && !StartupRule.behind(local.candidate(), local.basis(), heard).isEmpty()
                && heard.size() == 1).as("who follows does not lead").isFalse();
    }
}
