package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceFacts;

/** The beginning of an outage and its failures, as a member that does not run the service reports them. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ServiceTroublesTest extends OrderCases {
    ServiceTroublesTest(boolean central) {
        super(central);
    }

    private ServiceFacts.Trouble trouble() {
        return world.facts(world.node(3)).troubles().getFirst();
    }

    private List<String> failures() {
        return trouble().failures().stream().map(one -> one.node() + " " + one.action() + " " + one.resource())
                .toList();
    }

    @Test
    void retriesKeepTheBeginningOfTheOutageAndNameEachNodesFailure() {
        start(PLAIN);
        world.exitCodes.put("start script:app", 1);
        kill("app");
        cluster.pass(40);
        long began = trouble().downSince();

        cluster.pass(600);

        assertThat(trouble().downSince()).isPositive().isEqualTo(began);
        assertThat(failures()).as(cluster::story)
                .containsExactly("1 start script:app", "2 start script:app", "3 start script:app");
    }

    @Test
    void aServiceThatRunsAgainHasOnlyItsLatestFailure() {
        start(PLAIN);

        kill("app");
        cluster.pass(60);

        assertThat(trouble().downSince()).isZero();
        assertThat(failures()).containsExactly("1 status script:app");
    }
}
