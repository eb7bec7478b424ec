package org.quorate.rgmanager.core.stop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.stop.ResourceProcess.Signals;
import org.quorate.time.Moment;

/**
 * Each process is written as its number, its handlers, and when it ends: after so many seconds, at a signal, or never.
 * {@code child} has a living parent, and {@code main} is named by a pid file. The steps are given in whole seconds.
 */
class StopWaitTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private record Planned(ResourceProcess process, String end) {
        static Planned of(String text) {
            var words = List.of(text.strip().split(" +", -1));
            return new Planned(new ResourceProcess(Long.parseLong(words.getFirst()), !words.contains("child"),
                    words.contains("main"), Signals.valueOf(words.get(1))), words.get(2));
        }

        boolean hasEndedAt(Duration time) {
            return end.matches("\\d+") && time.toSeconds() >= Long.parseLong(end);
        }
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # processes                              | status fails after | steps
        # A program that has ended is evidence against its status.
          1 HANDLES_TERM 0 main                  | never | 0 Ended
        # Without a pid file, what has ended may have been the helper of a program that runs elsewhere.
          1 HANDLES_TERM 0                       | 7     | 0 Check, 7 Ended
        # Or the program after all, so the status cannot fail the stop.
          1 HANDLES_TERM 0                       | never | 0 Check, 90 Ended
        # A shutdown is not disturbed.
          1 HANDLES_TERM 15, 2 NONE 15 child     | 0     | 15 Check, 15 Ended
        # A helper may serve the program until that has ended.
          1 HANDLES_TERM 15, 2 NONE TERM         | 0     | 15 TERM [2], 15 Check, 15 Ended
        # A forgotten helper costs a moment.
          1 HANDLES_TERM 0, 2 NONE TERM          | 0     | 0 TERM [2], 0 Check, 0 Ended
        # Also if it ignores the signal.
          1 HANDLES_TERM 0, 2 IGNORES_TERM KILL  | 0     | 0 TERM [2], 5 KILL [2], 5 Check, 5 Ended
        # A worker may finish its work.
          1 NONE 0, 2 HANDLES_TERM 40            | 0     | 0 TERM [2], 40 Check, 40 Ended
        # A pid file tells the program from its helper.
          1 NONE 0, 2 HANDLES_OTHERS 40 main     | 0     | 40 Ended
        # Without a handler nothing is shutting down.
          1 NONE TERM                            | 0     | 0 TERM [1], 0 Check, 0 Ended
        # A shell loop may have been told in another way.
          1 HANDLES_OTHERS TERM                  | 0     | 20 TERM [1], 20 Check, 20 Ended
        # A program has the whole time.
          1 IGNORES_TERM KILL, 2 NONE KILL child | none  | 60 TERM [1], 90 KILL [1, 2], 90 Ended
        # A process hangs in the kernel.
          1 NONE never                           | 0     | 0 TERM [1], 90 KILL [1], 120 Unkillable
        # Nothing runs.
          ''                                     | 0     | 0 Check, 0 Ended
        # The check lies.
          ''                                     | none  | 0 Ended
        # The program runs elsewhere.
          ''                                     | 7     | 0 Check, 7 Ended
        # And does not end.
          ''                                     | never | 0 Check, 90 StillActive
        # A helper that had to be ended is no evidence.
          1 NONE TERM                            | 7     | 0 TERM [1], 0 Check, 7 Ended
        """)
    void endsWhenNothingRuns(String processes, String statusFailsAt, String steps) {
        assertThat(stepsOf(processes, statusFailsAt, false)).isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource({"1 HANDLES_TERM TERM", "1 HANDLES_TERM TERM main"})
    void whatIsLeftOfAFailedResourceGetsNoTime(String process) {
        assertThat(stepsOf(process, "none", true)).isEqualTo("0 TERM [1], 0 Ended");
    }

    private static String stepsOf(String processes, String statusFailsAt, boolean checkFailed) {
        var left = new ArrayList<>(Stream.of(processes.split(",", -1)).filter(text -> !text.isBlank()).map(Planned::of)
                .toList());
        var wait = new StopWait(new StopWait.Terms(LIMIT, left.stream().map(Planned::process).toList(), checkFailed,
                !statusFailsAt.equals("none")), Moment.START);
        var steps = new ArrayList<String>();
        var time = Duration.ZERO;
        while (true) {
            var now = time;
            left.removeIf(one -> one.hasEndedAt(now));
            var step = wait.next(left.stream().map(Planned::process).toList(), Moment.START.plus(now));
            if (step instanceof StopStep.Check) {
                if (steps.stream().noneMatch(line -> line.endsWith("Check"))) {
                    steps.add(now.toSeconds() + " Check");
                }
                step = wait.checked(statusFailsAt.equals("never") || now.toSeconds() < Long.parseLong(statusFailsAt),
                        Moment.START.plus(now));
            }
            switch (step) {
                case StopStep.Pause(var length) -> time = time.plus(length);
                case StopStep.Terminate(var pids) -> steps.add(now.toSeconds() + signal(left, "TERM", pids));
                case StopStep.Kill(var pids) -> steps.add(now.toSeconds() + signal(left, "KILL", pids));
                case StopStep.Check _, StopStep.Ended _, StopStep.Unkillable _, StopStep.StillActive _ -> {
                    steps.add(now.toSeconds() + " " + step.getClass().getSimpleName());
                    return String.join(", ", steps);
                }
            }
        }
    }

    private static String signal(List<Planned> left, String signal, List<Long> pids) {
        left.removeIf(one -> pids.contains(one.process().pid()) && one.end().equals(signal));
        return " " + signal + " " + pids;
    }
}
