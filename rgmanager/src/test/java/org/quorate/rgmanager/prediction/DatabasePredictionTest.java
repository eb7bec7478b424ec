package org.quorate.rgmanager.prediction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Remark;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Predictions for {@code <postgres>} on five nodes, which prefers the nodes in their order. */
class DatabasePredictionTest {
    static ServiceConfiguration configuration(int version, String attributes) {
        return Fixture.configuration(version, 5, """
                <failoverdomains><failoverdomain name='all' ordered='1' nofailback='1'>%s</failoverdomain>
                </failoverdomains><service name='db' instances='all' domain='all'><postgres name='pg' %s/>
                <primary><ip address='10.0.0.1'/></primary></service>""".formatted(String.join("",
                Stream.of(1, 2, 3, 4, 5).map(id -> "<failoverdomainnode name='n%d' priority='%d'/>".formatted(id, id))
                        .toList()), attributes.replaceAll("=(\\S+)", "='$1'")));
    }

    /** The snapshot of a cluster whose agents have written these values. */
    static ManagerSnapshot running(ServiceConfiguration configuration, Stream<NodeAttribute> values) {
        var cluster = new PredictionRun(configuration, ManagerSnapshot.NONE, OldDefinitions.NONE, 0);
        cluster.join(configuration.nodes().keySet());
        cluster.recordKeepers();
        values.forEach(value -> cluster.order(new ServicesEvent.AgentAsked(0, Optional.of(value))));
        return cluster.snapshot();
    }

    private static String after(ServicePrediction forecast, String lost, boolean clean) {
        var outcome = forecast.after(new ServiceModel.Loss(List.of(lost.split(" ")), List.of(), true, clean))
                .getFirst();
        return outcome.reason().equals(Remark.NO_PRIMARY.text()) ? "nobody" : String.join(" ", outcome.to());
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # attributes              | lost  | clean | primary | because
        ''                        | n1    | false | n2      | all members are left
        ''                        | n1 n5 | false | nobody  | a commit may be on just these two
        ''                        | n1 n5 | true  | n2      | the primary hands over what it has
        ''                        | n4 n5 | false | n1      | the primary has every commit
        never_synchronous=n5      | n1 n5 | false | n2      | no commit has waited for n5
        never_primary=n5          | n1 n5 | false | nobody  | n5 confirms commits
        never_primary=n2          | n1    | false | n3      | n2 is never promoted
        never_synchronous=n1,n2   | n3    | false | n4      | neither is promoted, not even at the start
        never_primary=n2,n3,n4,n5 | n1    | false | nobody  | no other node may be promoted
        """)
    void promotesByTheAgentsRules(String attributes, String lost, boolean clean, String primary, String because) {
        var offline = new ServicePrediction(configuration(1, attributes), ManagerSnapshot.NONE, Optional.empty(),
                Map.of());
        var former = configuration(1, attributes.isEmpty() ? "never_primary=n2" : "");
        var drafted = new ServicePrediction(former, running(former, Stream.empty()),
                Optional.of(configuration(2, attributes)), Map.of());

        assertThat(after(offline, lost, clean)).as(because).isEqualTo(primary);
        // The rolling restart has switched over to the first other node that may be promoted.
        String moved = after(drafted, "n5", false);
        assertThat(attributes).doesNotContain(moved);
        assertThat(after(drafted, moved + " n5", false).equals("nobody"))
                .isEqualTo(!attributes.equals("never_synchronous=n5"));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # members   | lost  | primary | because
        n2 n3 n4    | n1 n5 | n2      | n5 is still being cloned
        n2 n3 n4 n5 | n1 n5 | nobody  | n5 is a member, although it is unfit
        n2 n3 n4 n5 | n1    | n2      | an unfit member still tells where its WAL ends
        """)
    void goesByTheStoredMembers(String members, String lost, String primary, String because) {
        var configuration = configuration(1, "");
        var state = running(configuration, Stream.of(NodeAttribute.of(5, "master-pg", false, Optional.of("-1")),
                NodeAttribute.of(0, "postgres-pg-record", true, Optional.of("1 7 15 5432 1 1 n1 " + members))));

        assertThat(after(new ServicePrediction(configuration, state, Optional.empty(), Map.of()), lost, false))
                .as(because).isEqualTo(primary);
    }
}
