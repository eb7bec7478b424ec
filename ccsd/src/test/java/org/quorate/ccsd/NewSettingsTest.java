package org.quorate.ccsd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;

class NewSettingsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        <quorumd arbiter='third'/>                                             | arbiter's votes
        <quorumd label='disk'/>                                                |
        <rm><vm name='a' depend='vm:b vm:c'/></rm>                             | a list in depend
        <rm><vm name='a' depend='vm:b c'/></rm>                                |
        <rm><service name='a' instances='all'/></rm>                           | ignores instances
        <rm><vm name='a' apart='vm:b'/></rm>                                   | ignores instances
        <rm><resources><ocf provider='heartbeat' type='pgsql'/></resources></rm> | can promote
        <rm><resources><ocf provider='heartbeat' type='nginx'/></resources></rm> |
        """)
    void namesWhatTheFormerReleaseGetsWrong(String section, String danger) {
        var dangers = NewSettings.besideFormerRelease(with(""), with(section));

        assertThat(dangers).hasSize(danger == null ? 0 : 1).allSatisfy(line -> assertThat(line).contains(danger));
        assertThat(NewSettings.besideFormerRelease(with(section), with(section))).as("in use already").isEmpty();
    }

    private static ClusterConfig with(String section) {
        return ClusterConfig.read(("<cluster name='c' config_version='1'><clusternodes>"
                + "<clusternode name='a' nodeid='1'/><clusternode name='b' nodeid='2'/></clusternodes>" + section
                + "</cluster>").getBytes(UTF_8)).config().orElseThrow();
    }
}
