package org.quorate.tools.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ClusterStatus;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Plan;

class RestartInTurnTest {
    private static final String SERVICE = "service:db";

    private final List<String> asked = new ArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # states of 1 to 3      | trouble   | requests                 | exit | because
        primary replica replica | -         | R2 R3 r R1               | 0    | the replicas come first
        primary replica stopped | -         | R2 r R1                  | 0    | a stopped instance stays so
        primary stopped stopped | -         | R1                       | 0    | a lone primary restarts where it is
        started started started | -         | R1 R2 R3                 | 0    | there is no primary
        primary replica replica | pending   | R2 R3 R1 R2 R3           | 0    | a lower limit needs the primary first
        primary replica replica | in place  | R2 R3 R1                 | 0    | the primary keeps its slots
        primary replica replica | refused   | R2                       | 5    | a refusal ends it
        primary replica replica | lags      | R2                       | 1    | the last good replica is kept
        stopped stopped stopped | -         | ''                       | 1    | nothing runs
        """)
    void restartsOneAtATime(String states, String trouble, String requests, int exit, String because)
            throws IOException {
        var restart = new RestartInTurn("clusvcadm", SERVICE, () -> status(states, trouble), step -> {
            asked.add(inShort(step));
            return trouble.equals("refused") ? 5 : 0;
        }, new PrintStream(err, true, UTF_8), Duration.ZERO, trouble.equals("in place"));

        assertThat(restart.run()).isEqualTo(exit);
        assertThat(String.join(" ", asked)).isEqualTo(requests);
        assertThat(err.size() > 0).isEqualTo(exit != 0);
    }

    @ParameterizedTest
    @CsvSource({"primary replica replica, R2 R3 r R1", "replica primary stopped, R1 r R2",
        "primary stopped stopped, R1", "started started started, R1 R2 R3", "stopped stopped stopped, ''"})
    void theStepsForThePredictorHaveTheSwitchover(String states, String steps) {
        assertThat(RestartInTurn.steps(SERVICE, status(states, "-"), false).stream().map(RestartInTurnTest::inShort)
                .collect(Collectors.joining(" "))).isEqualTo(steps);
    }

    private static String inShort(Plan.Step step) {
        return (step.action() == Plan.Action.RESTART ? "R" : "r") + step.node();
    }

    private ClusterStatus status(String states, String trouble) {
        var stopped = ClusterStatus.stopped(List.of(), Optional.empty());
        var instances = IntStream.rangeClosed(1, 3).mapToObj(node -> new ClusterStatus.Instance(SERVICE, "" + node,
                states.split(" ")[node - 1], trouble.equals("lags") && asked.contains("R" + node) ? "-1" : "9", ""))
                .toList();
        return new ClusterStatus("", "", 0, stopped.quorum(), List.of(), true, false, List.of(), instances,
                stopped.evidence()).with(!trouble.equals("pending") ? List.of()
                : List.of(ProblemKind.RESTART_PENDING.ofService(SERVICE, "2", "max_connections")));
    }
}
