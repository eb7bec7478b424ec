package org.quorate.conga.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.setup.NameView;

class NameQueryTest {
    @Test
    void aNameOnTheLoopbackIsAProblem() throws Exception {
        var view = new NameQuery(List.of("127.0.1.1")).answer();

        assertThat(NameView.problems(Map.of("127.0.1.1", view), List::of)).containsExactly(
                "127.0.1.1: 127.0.1.1 resolves to the loopback address 127.0.1.1; correct /etc/hosts or DNS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a;b", "$(a)", "-A", "*", "a\nb"})
    void aNameNeverBecomesACommand(String name) {
        assertThatThrownBy(() -> new NameQuery(List.of(name))).hasMessageContaining("a host name or an address");
    }
}
