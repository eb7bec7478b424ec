package org.quorate.tools.ccs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;

class UpdateScopeTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # replaced | by | scope | because
          <rm>     | <logging debug='on'/><rm>                  | NOTHING         | logging concerns no service
          </rm>    | <service name='b' recovery='relocate'/></rm> | PLAIN_ADDITIONS | a new service takes nothing away
          </rm>    | <service name='b' importance='9'/></rm>    | ANYTHING        | an important one may stop another
          </rm>    | <vm name='b'/></rm>                        | ANYTHING        | only services are judged
          <rm>     | <rm><service name='b'/>                    | ANYTHING        | an earlier one wins a resource
          <rm>     | <rm central_processing='1'>                | ANYTHING        | the mode has changed
          10.0.0.1 | 10.0.0.2                                   | ANYTHING        | a running service has changed
          nodeid   | votes='2' nodeid                           | ANYTHING        | the votes have changed
        """)
    void onlySomeUpdatesAreWorthAPrediction(String replaced, String by, UpdateScope scope, String because) {
        var text = """
                <cluster name='test' config_version='1'><clusternodes><clusternode name='n1' nodeid='1'/></clusternodes>
                <rm><service name='a'><ip address='10.0.0.1'/></service></rm></cluster>""";

        assertThat(UpdateScope.of(read(text), read(text.replace(replaced, by)))).as(because).isEqualTo(scope);
    }

    private static ClusterConfig read(String text) {
        return ClusterConfig.read(text.getBytes(UTF_8)).config().orElseThrow();
    }
}
