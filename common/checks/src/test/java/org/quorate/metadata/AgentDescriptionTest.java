package org.quorate.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.config.xml.ClusterFile;

class AgentDescriptionTest {
    private static Optional<AgentDescription> read(String xml) {
        return ClusterFile.parse(xml.getBytes(UTF_8)).root().flatMap(AgentDescription::of);
    }

    @Test
    void readsRepeatedAndMissingElements() {
        var agent = read("""
                <resource-agent name="fence_x" shortdesc="A switch"><symlink name="fence_y" shortdesc="Other"/>
                  <parameters>
                    <parameter name="method" obsoletes="how">
                      <shortdesc lang="en"> Method </shortdesc><shortdesc lang="de">Verfahren</shortdesc>
                      <content type="select" default="onoff"><option value="onoff"/><option value="cycle"/></content>
                    </parameter>
                    <parameter name="plug"><content/></parameter>
                  </parameters>
                </resource-agent>""").orElseThrow();

        assertThat(agent.summary()).isEqualTo("A switch");
        assertThat(agent.parameters())
                .map(one -> String.join("|", one.name(), one.obsoletes().orElse(""), one.summary(), one.type(),
                        one.preset().orElse("")) + one.choices())
                .containsExactly("method|how|Method|select|onoff[onoff, cycle]", "plug|||string|[]");
    }

    @Test
    void aRequiredParameterWithADefaultNeedNotBeGiven() {
        var agent = read("""
                <resource-agent><parameters>
                  <parameter name="ip" required="1"/>
                  <parameter name="action" required="1"><content default="reboot"/></parameter>
                  <parameter name="port" required="0"/>
                </parameters></resource-agent>""").orElseThrow();

        assertThat(agent.parameters()).filteredOn(AgentDescription.Parameter::mustBeGiven)
                .map(AgentDescription.Parameter::name).containsExactly("ip");
    }

    @Test
    void anotherDocumentIsNoMetadata() {
        assertThat(read("<cluster/>")).isEmpty();
    }
}
