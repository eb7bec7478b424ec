package org.quorate.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

/** {@code unique-group} of the OCF 1.1 API, and the older {@code unique}. */
class OcfDuplicatesTest {
    private static final OcfName AGENT = new OcfName("acme", "Space");

    private static Element parse(String text) {
        return ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow();
    }

    /** An agent with these parameters, each followed by what it says of it. */
    private static OcfMetaData agent(String parameters) {
        var text = new StringBuilder();
        for (String parameter : parameters.split(" ")) {
            String[] parts = parameter.split(":");
            text.append("<parameter name='").append(parts[0]).append('\'').append(parts.length == 1 ? ""
                    : parts[1].equals("1") ? " unique='1'" : " unique-group='" + parts[1] + "'").append("/>");
        }
        return OcfMetaData.of(parse("<resource-agent name='Space'><parameters>" + text
                + "</parameters></resource-agent>")).orElseThrow();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        # the agent's parameters | one resource | another | findings | because
          nqn:g id:g | nqn='n' id='1' | nqn='n' id='2' | - | the combination differs
          nqn:g id:g | nqn='n' id='1' | nqn='n' id='1' | error resource-unique | the combination is the same
          nqn:g id:g | nqn='n' | nqn='n' | error resource-unique | also where a part is left out
          nqn:g id:h | nqn='n' id='1' | nqn='n' id='2' | error resource-unique | each is a group of its own
          nqn:g id:g | log='a' | log='a' | - | nothing of the group is given
          iqn:1 user:1 | iqn='a' user='u' | iqn='b' user='u' | - | so is the old way meant
          iqn:1 user:1 | iqn='a' user='u' | iqn='a' user='u' | warning ocf-unique | it is but a hint
          iqn log | iqn='a' | iqn='a' | - | nothing has to be unique
          name:g | parameter_name='x' | parameter_name='x' | error resource-unique | a parameter that is called name
        """)
    void aSecondResource(String parameters, String one, String another, String findings, String because) {
        String ocf = "<ocf provider='acme' type='Space' name='";
        var elements = parse("<cluster>" + ocf + "a' " + one + "/>" + ocf + "b' " + another + "/></cluster>")
                .children();
        var found = OcfDuplicates.among(AGENT, elements, OcfName.references(parse("<cluster/>")),
                Optional.of(agent(parameters)));
        assertThat(found.stream().map(problem -> problem.severity() + " " + problem.code()).toList()).as(because)
                .isEqualTo(findings.equals("-") ? List.of() : List.of(findings));
    }
}
