package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    @CsvSource({"NODE_LACKS, b, true", "NODE_LACKS, c, false", "STARTS_AT_BOOT, b, true", "NO_FAILOVER, b, false"})
    void aNodeIsJudgedOnlyByItsOwnFaults(ProblemKind kind, String node, boolean unfit) {
        var problems = List.of(ProblemKind.MAINTENANCE.ofNode("b"), kind.ofService(WEB, node));

        assertThat(of(WalkMode.PATCH).faultIn(problems, "b").isPresent()).isEqualTo(unfit);
    }
}
