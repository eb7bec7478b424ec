package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.ClusterView.Value;
import org.quorate.postgres.core.fact.Password;
import org.quorate.postgres.core.fact.PrimaryRecord;

class LoginsTest {
    private static Logins beside(String state, String login) {
        var nodes = List.of("a", "b");
        return new Logins(new ClusterView("a", true, nodes, nodes, PrimaryRecord.NONE, List.of(
                new Value("a", Attribute.LOGIN, "CURRENT ::a"), new Value("b", Attribute.STATE, state),
                new Value("b", Attribute.LOGIN, login))));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        replica | CURRENT ::b ::c | CURRENT | ::a ::b ::c | all run
        ''      | ''              | CURRENT | ::a         | a stopped instance holds nothing up
        2 500   | FORMER ::b      | FORMER  | ::a ::b     | a standby has not replayed the change
        """)
    void passwordAndAddressesFollowTheInstances(String state, String login, Password accepted, String admitted,
            String because) {
        assertThat(beside(state, login)).as(because).returns(accepted, logins -> logins.acceptedBy("b"))
                .returns(admitted, logins -> String.join(" ", logins.addresses()));
    }

    @Test
    void noAddressIsCutShort() {
        assertThat(beside("", "").own(Optional.empty(), Collections.nCopies(1000, "192.0.2.123")).text())
                .hasSizeLessThan(1000).matches("CURRENT( 192.0.2.123)+");
    }
}
