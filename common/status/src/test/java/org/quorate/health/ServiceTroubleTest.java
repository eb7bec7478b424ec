package org.quorate.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ResourceFailure;

class ServiceTroubleTest {
    private static final String WEB = "service:web";

    private static ResourceFailure exited(int node, String output) {
        return new ResourceFailure(node, "script:app", "start", ResourceFailure.Kind.EXITED, 1, output);
    }

    private final ServiceTrouble trouble = new ServiceTrouble(WEB, 5000, Failure.of(
            List.of(exited(1, "bad s3cret"), exited(2, "no disk"), exited(3, "bad s3cret")),
            Map.of(1, "n1", 2, "n2", 3, "n3"), text -> text.replace("s3cret", "(hidden)")));

    @Test
    void aServiceThatIsDownHasEachFailureOnceAndTheTimeOfTheWholeOutage() {
        var problem = trouble.detail(ProblemKind.SERVICE_DOWN.ofService(WEB).advised(Remedy.AWAIT_RETRY).since(9000));

        assertThat(problem.sinceMs()).isEqualTo(5000);
        assertThat(problem.failures()).map(one -> one.nodes() + " " + one.output())
                .containsExactly("[n1, n3] bad (hidden)", "[n2] no disk");
    }

    @Test
    void aProblemOfOneNodeHasOnlyThatNodesFailure() {
        assertThat(trouble.detail(ProblemKind.START_FAILED.ofService(WEB, "n3")).failures()).map(Failure::nodes)
                .containsExactly(List.of("n3"));
    }

    @Test
    void aServiceThatWaitsForSomethingElseKeepsItsCause() {
        assertThat(trouble.detail(ProblemKind.SERVICE_DOWN.ofService(WEB).advised(Remedy.AWAIT_NODE)).failures())
                .isEmpty();
    }
}
