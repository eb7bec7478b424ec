package org.quorate.rgmanager.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.OcfName;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;

/** Which of two resources of one OCF agent are started. */
class OcfGroupsTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # nqn says       | id says          | another resource | is started | because
          unique='1'       | unique='1'       | nqn='n' id='1'   | true       | what is but a hint refuses nothing
          unique-group='g' | unique-group='g' | nqn='n' id='2'   | true       | one of several values may be the same
          unique-group='g' | unique-group='g' | nqn='n' id='1'   | false      | but not all of them
          unique-group='g' | unique-group='h' | nqn='n' id='2'   | false      | each is a group
        """)
    void aSecondResource(String nqn, String id, String other, boolean started, String because) {
        var metaData = Xml.parse("<resource-agent name='Space'><parameters><parameter name='nqn' " + nqn
                + "/><parameter name='id' " + id + "/></parameters></resource-agent>");
        var cluster = Xml.parse("<cluster><rm><service name='s'><ocf provider='acme' type='Space' name='a' nqn='n' "
                + "id='1'/><ocf provider='acme' type='Space' name='b' " + other + "/></service></rm></cluster>");
        var service = Xml.parse("<resource-agent name='service'><parameters><parameter name='name' primary='1'/>"
                + "</parameters></resource-agent>");
        var agents = new ResourceRules.Reader().add("service.sh", service);
        OcfName.in(cluster).forEach((name, elements) ->
                agents.addOcf(name, "/agents/" + name.type(), Optional.of(metaData), elements));
        var resources = ResourceConfiguration.read(cluster, agents.rules(), Defaults.FOR_INLINE).resources();
        assertThat(resources.find("ocf", "a").orElseThrow().refusal()).isEmpty();
        assertThat(resources.find("ocf", "b").orElseThrow().refusal().isEmpty()).as(because).isEqualTo(started);
    }
}
