package org.quorate.rgmanager.process;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The work of a process, from {@code /proc}.
 *
 * @param used    its processor time, with that of its children that have ended
 * @param waiting whether a thread runs, or waits for a processor or a disk
 * @param stopped whether a signal or a debugger has stopped it
 */
public record ProcessActivity(long pid, Duration used, boolean waiting, boolean stopped) {
    /** The places of utime, stime, cutime and cstime behind the command's name in {@code stat}, proc(5). */
    private static final int FIRST_TIME = 11;
    private static final int LAST_TIME = 14;
    /** The unit of those times on every architecture that Quorate runs on. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Empty if the process has ended. */
    public static Optional<ProcessActivity> of(long pid) {
        return words(pid, "stat").map(words -> new ProcessActivity(pid, TICK.multipliedBy(
                IntStream.rangeClosed(FIRST_TIME, LAST_TIME).mapToLong(at -> Long.parseLong(words[at])).sum()),
                Stream.ofNullable(new File("/proc/" + pid + "/task").list()).flatMap(Stream::of)
                        .flatMap(thread -> words(pid, "task/" + thread + "/stat").stream())
                        .anyMatch(thread -> List.of("R", "D").contains(thread[0])),
                words[0].equalsIgnoreCase("T")));
    }

    private static Optional<String[]> words(long pid, String file) {
        return Optional.of(ProcFile.read(pid, file)).filter(stat -> !stat.isEmpty())
                .map(stat -> stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    }
}
