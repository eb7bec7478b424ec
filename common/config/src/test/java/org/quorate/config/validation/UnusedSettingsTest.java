package org.quorate.config.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.schema.SchemaManual;
import org.quorate.config.xml.ClusterFile;

/** Settings that change nothing are called so in the manual page, by the validator and by the daemon concerned. */
class UnusedSettingsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # a section | daemon | what has no effect
          <cman keyfile='/k' port='5405'/> | cmand | keyfile of cman (line 2)
          <totem token='10' window_size='9' join='60'/> | cmand | window_size of totem (line 2), join of totem (line 2)
          <fence_daemon skip_undefined='1' post_join_delay='3'/> | fenced | skip_undefined of fence_daemon (line 2)
          <dlm enable_fencing='0'/> | dlmd | enable_fencing of dlm (line 2)
          <rm transition_throttling='5' central_processing='1'/> | rgmanager | transition_throttling of rm (line 2)
          <rm status_poll_interval='5'/> | rgmanager | -
        """)
    void areNamed(String section, String daemon, String expected) {
        var root = ClusterFile.parse(("<cluster name='c' config_version='1'>\n" + section + "</cluster>")
                .getBytes(UTF_8)).root().orElseThrow();
        String line = expected.equals("-") ? "" : "no effect: " + expected;
        assertThat(UnusedSettings.line(root).orElse("")).isEqualTo(line);
        assertThat(UnusedSettings.line(root, daemon).orElse("")).isEqualTo(line);
        assertThat(UnusedSettings.line(root, "qdiskd")).isEmpty();
        assertThat(SchemaManual.roff()).contains("No effect.");
    }
}
