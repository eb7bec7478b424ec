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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a1    | a1 b2 | b: added [at once]
        a1 b2 | a1    | b: removed [at once]
        a1 b2 | a1 c3 | b: removed [at once];c: added [at once]
        a1 b2 | a1 c2 | b: removed [cluster restart];c: added [cluster restart]
        a1 b2 | a1 b3 | b: nodeid "2" -> "3" [cluster restart]
        """)
    void nodesComeAndGoAtOnceUnlessAnIdChangesHands(String before, String after, String lines) {
        assertThat(ChangedSettings.between(nodes(before), nodes(after), Set.of()))
                .map(changed -> changed.line().replace("clusternodes, clusternode ", ""))
                .containsExactly(lines.split(";"));
    }

    private static Element nodes(String namesAndIds) {
        return ClusterFile.parse(("<cluster><clusternodes>"
                + namesAndIds.replaceAll("(\\w)(\\d)", "<clusternode name='$1' nodeid='$2'/>")
                + "</clusternodes></cluster>").getBytes(UTF_8)).root().orElseThrow();
    }

    private static Element cluster(String attributes) {
        return ClusterFile.parse(("<cluster><d " + attributes + "/></cluster>").getBytes(UTF_8)).root().orElseThrow();
    }
}
