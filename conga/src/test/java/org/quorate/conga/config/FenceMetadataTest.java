package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FenceMetadataTest {
    @Test
    void bindsRepeatedAndMissingElements() {
        var metadata = FenceMetadata.parse("""
                <resource-agent name="fence_x" shortdesc="A switch"><symlink name="fence_y" shortdesc="Other"/>
                  <parameters>
                    <parameter name="method" obsoletes="how">
                      <shortdesc lang="en"> Method </shortdesc><shortdesc lang="de">Verfahren</shortdesc>
                      <content type="select" default="onoff"><option value="onoff"/><option value="cycle"/></content>
                    </parameter>
                    <parameter name="plug"><content/></parameter>
                  </parameters>
                </resource-agent>""").orElseThrow();

        assertThat(metadata.description).isEqualTo("A switch");
        assertThat(metadata.parameters)
                .map(p -> String.join("|", p.name, p.obsoletes, p.description, p.content.type, p.content.preset)
                        + p.content.choices)
                .containsExactly("method|how|Method|select|onoff[onoff, cycle]", "plug|||string|[]");
    }
}
