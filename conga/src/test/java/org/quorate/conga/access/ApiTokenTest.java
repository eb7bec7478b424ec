package org.quorate.conga.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.conga.http.ApiException;

class ApiTokenTest {
    @ParameterizedTest
    @CsvSource({"10.0.0.0/25, 10.0.0.127, true", "10.0.0.0/25, 10.0.0.128, false", "0.0.0.0/0, 200.1.1.1, true",
        "10.0.0.1, 10.0.0.0, false", "fd00::/8, [fdff::1], true", "fd00::/8, [fe00::1], false", "::/0, 1.1.1.1, false"})
    void admitsAddressesOfItsNetwork(String source, String address, boolean admitted) {
        assertThat(from(source).admits(address, 0)).isEqualTo(admitted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/"})
    void refusesOtherSources(String source) {
        assertThatThrownBy(() -> from(source)).isInstanceOf(ApiException.class);
    }

    private static ApiToken from(String source) {
        return new ApiToken("", "", "", 1, Map.of(), List.of(source), 0, "");
    }
}
