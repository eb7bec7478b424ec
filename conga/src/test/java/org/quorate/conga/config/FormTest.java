package org.quorate.conga.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.metadata.AgentDescription;

class FormTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the agent's parameters | its one field | the names that this field takes over
        password                 | password      | passwd
        passwd                   | passwd        | password
        ipaddr ip                | ip            | ipaddr hostname
        plug                     | plug          | port blade domain outlet vm_name
        """)
    void aFenceAgentHasOneFieldForAllNamesOfASetting(String parameters, String name, String aliases) {
        var agent = AgentDescription.of(ClusterFile.parse(("<resource-agent><parameters>"
                + parameters.replaceAll("\\w+", "<parameter name='$0'/>") + "</parameters></resource-agent>")
                .getBytes(UTF_8)).root().orElseThrow()).orElseThrow();

        assertThat(Form.ofFenceAgent("fence_own", agent).fields()).filteredOn(one -> !one.traits().contains("old"))
                .map(one -> one.name() + ": " + String.join(" ", one.aliases()))
                .containsExactly(name + ": " + aliases);
    }
}
