package org.quorate.tools.admin.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;

/** What a start says about the files of the other nodes, when this node has version 4 with the service web. */
class NewerFileTest {
    private static byte[] file(int version, String service) {
        return "<cluster name='c' config_version='%d'><rm><service name='%s'/></rm></cluster>"
                .formatted(version, service).getBytes(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        3 | 4 | db  | ""
        5 | 4 | db  | n2 has version 5 of cluster.conf, which replaces this node's 4
        5 | 6 | db  | n3 has version 6 of cluster.conf, which replaces this node's 4, and lacks service:web
        """)
    void namesTheHighestVersionAboveItsOwn(int second, int third, String serviceOfThird, String said) {
        var own = ClusterConfig.despiteErrors(ClusterFile.parse(file(4, "web")).root().orElseThrow());
        var files = new TreeMap<>(Map.of("n2", file(second, "web"), "n3", file(third, serviceOfThird),
                "n4", "<cluster".getBytes(UTF_8)));

        assertThat(NewerFile.among(files, own).map(file -> file.inPlaceOf(own)).orElse("")).isEqualTo(said);
    }
}
