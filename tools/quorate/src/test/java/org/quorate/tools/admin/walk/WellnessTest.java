package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.system.Paths;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;

class WellnessTest {
    private static final String WEB = "service:web";

    private static Wellness of(WalkMode mode) {
        return new Wellness(Paths.ofSystem(),
                Journal.of(mode.words(), "", List.of(new WalkStep(WalkStep.Kind.MOVE, "b", WEB)), 1));
    }

    @ParameterizedTest
    @CsvSource({"SERVICES, START_FAILED, b, false", "SERVICES, START_FAILED, c, true",
        "SERVICES, REPLICA_UNFIT, b, true",
        "SERVICES, RELEASE_DIFFERS, b, true", "PATCH, RELEASE_DIFFERS, b, false", "PATCH, SERVICE_BANNED, b, false",
        "PATCH, WALK_UNFINISHED, b, false", "CRASH, SERVICE_RECOVERED, b, true", "SERVICES, NO_FAILOVER, b, true"})
    void onlyWarningsThatTheWalkCausesOrEndsAreIgnored(WalkMode mode, ProblemKind kind, String node, boolean stops) {
        assertThat(of(mode).first(List.of(kind.ofService(WEB, node))).isPresent()).isEqualTo(stops);
    }

    @ParameterizedTest
    @CsvSource({"b, false", "c, true", "b c, true"})
    void aFailedStartHoldsUpEveryPatchButThatOfItsNodeAlone(String nodes, boolean stops) {
        var steps = Stream.of(nodes.split(" ")).map(node -> new WalkStep(WalkStep.Kind.RUN, node)).toList();
        var wellness = new Wellness(Paths.ofSystem(), Journal.of(WalkMode.PATCH.words(), "", steps, 1));

        assertThat(wellness.first(List.of(ProblemKind.START_FAILED.ofService(WEB, "b"))).isPresent()).isEqualTo(stops);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # kind       | advice        | down for ms | ran before | in the domain | stranded
        service-down | await-node    | 0           | true       | true          | true
        service-down | await-retry   | 0           | true       | true          | true
        service-down | await-fencing | 60000       | true       | true          | false
        service-down | await-node    | 0           | false      | true          | false
        service-down | await-node    | 0           | true       | false         | false
        no-primary   | no-primary    | 1000        | true       | true          | false
        no-primary   | no-primary    | 6000        | true       | true          | true
        no-primary   | await-fencing | 6000        | true       | true          | false
        """)
    void aServiceNeedsTheDrainedNodeOnlyIfNothingElseWouldStartIt(String kind, String advice, long downMs, boolean ran,
            boolean allowed, boolean stranded) {
        var wellness = of(WalkMode.PATCH);
        if (ran) {
            wellness.journal().down(WEB, "b", 0);
        }
        var problem = new HealthProblem(kind, "critical", WEB, List.of("web"), "", "", "", 0, "", advice, List.of(), 0,
                "", List.of());

        assertThat(wellness.withoutPlace(List.of(problem), _ -> allowed, downMs).isPresent()).isEqualTo(stranded);
    }
}
