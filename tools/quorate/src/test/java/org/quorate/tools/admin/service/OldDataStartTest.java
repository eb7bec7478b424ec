package org.quorate.tools.admin.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ClusterStatus.Instance;
import org.quorate.tools.admin.change.Effect;

/** n1 is absent, and the others run replicas. */
class OldDataStartTest {
    private static Effect effect(boolean isPostgres, String second, String third, String... others) {
        return new OldDataStart("db", isPostgres, List.of(new Instance("service:db", "n1", "stopped", "", ""),
                new Instance("service:db", "n2", "replica", second, "last commit at noon"),
                new Instance("service:db", "n3", "replica", third, "")), List.of(others))
                .effect(Effect.NONE, Optional.of("n2"));
    }

    @Test
    void showsEachCopyBeforeItsObjection() {
        assertThat(effect(true, "1000", "1000").lines()).containsExactly(
                "The copy on n1: stopped; it may have later writes.",
                "The copy on n2: last commit at noon.", "The copy on n3: replica.",
                "Warning: the data that only another node has would be lost, also when it returns");
    }

    @Test
    void namesTheOtherServicesThatTheOrderHoldsFor() {
        assertThat(effect(true, "1000", "1000", "service:cache").objections()).singleElement().asString()
                .endsWith("; that also holds for service:cache");
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # PostgreSQL | n2 | n3 | refused | because
          true       | -1 | -1 | true    | the force would promote nobody
          true       | -1 | 99 | false   | another copy is fit
          false      | -1 | -1 | false   | other agents may wait for the stored values
        """)
    void pointsToTheAgentsOwnOrderIfItRulesOutEveryCopy(boolean isPostgres, String second, String third,
            boolean refused, String because) {
        var effect = effect(isPostgres, second, third);

        assertThat(effect.fails()).as(because).isEqualTo(refused);
        assertThat(String.join("\n", effect.failures()).contains("'quorate postgres promote db n2'"))
                .isEqualTo(refused);
    }
}
