package org.quorate.tools.ccs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

class ChangedSettingsTest {
    @ParameterizedTest
    @CsvSource({"passwd, x, true", "community, x, true", "secret_key, x, true", "token, abcdefghijkl, true",
        "options, password=x, true", "url, https://u:x@host/, true", "described, x, true", "token, 3000, false",
        "passwd_script, /bin/x, false", "login, x, false"})
    void hidesCredentialsOnly(String name, String value, boolean hidden) {
        assertThat(ChangedSettings.between(cluster(""), cluster(name + "='" + value + "'"), Set.of("described")))
                .extracting(ChangedSettings.Changed::what)
                .containsExactly(name + " (absent) -> " + (hidden ? "..." : '"' + value + '"'));
    }

    private static Element cluster(String attributes) {
        return ClusterFile.parse(("<cluster><d " + attributes + "/></cluster>").getBytes(UTF_8)).root().orElseThrow();
    }
}
