package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/**
 * The content of a service's pid file.
 *
 * @param owner the number of the file's user
 */
public record PidFile(String path, long pid, String owner, Instant written) {
    /** Names the file into which an agent may write the pid of its main process, or the path of a pid file. */
    public static final String NOTE_VARIABLE = "QUORATE_MAIN_PROCESS";

    private static final int LONGEST_NOTE_BYTES = 4096;
    /** Merely opening a FIFO or a device can block, or have effects. */
    private static final String READ = "[ -f \"$0\" ] && stat -L -c '%u %Y' \"$0\" && exec head -c 64 \"$0\"";
    /** The first word. Linux has no pid above 4194304. */
    private static final Pattern PID = Pattern.compile("\\s*([1-9]\\d{0,6})(?:\\s|$)");
    /** The times of files and of processes are rounded to seconds. */
    private static final Duration ROUNDING = Duration.ofSeconds(3);

    /** The path of the pid file that cluster.conf or the agent has named for a call's resource. */
    static Optional<String> declaredFor(RunAgent call) throws IOException {
        if (call.pidFile().isPresent()) {
            return call.pidFile().filter(path -> path.startsWith("/"));
        }
        String note = call.environment().getOrDefault(NOTE_VARIABLE, "");
        String named = readNote(Path.of(note));
        return Optional.of(named.startsWith("/") ? named : note).filter(_ -> !named.isEmpty());
    }

    /** What an agent has written into its note; empty if nothing. */
    public static String readNote(Path note) throws IOException {
        if (!Files.isRegularFile(note)) {
            return "";
        }
        try (var in = Files.newInputStream(note)) {
            return new String(in.readNBytes(LONGEST_NOTE_BYTES), StandardCharsets.UTF_8).strip();
        }
    }

    /** The file at an absolute path; empty if it is no regular file or holds no pid. */
    public static Optional<PidFile> read(String path) throws IOException, InterruptedException {
        String[] parts = ShellQuery.ask(READ, List.of(path)).split("\n", 2);
        String[] facts = parts[0].split(" ", -1);
        return parts.length < 2 ? Optional.empty() : pidIn(parts[1]).map(pid ->
                new PidFile(path, pid, facts[0], Instant.ofEpochSecond(Long.parseLong(facts[1]))));
    }

    /** The pid at the beginning of a text. */
    public static Optional<Long> pidIn(String content) {
        var pid = PID.matcher(content);
        return pid.lookingAt() ? Optional.of(Long.valueOf(pid.group(1))) : Optional.empty();
    }

    /**
     * The process, if it can be the one that the file was written for. The file may be stale, and its owner may write
     * any number into it.
     */
    Optional<ProcessStatus> process() {
        boolean isOwners = owner.equals("0") || ProcFile.read(pid, "status").contains("\nUid:\t" + owner + "\t");
        boolean isOlder = ProcessHandle.of(pid).flatMap(one -> one.info().startInstant())
                .filter(start -> start.isBefore(written.plus(ROUNDING))).isPresent();
        return ProcessStatus.of(pid).filter(_ -> isOwners && isOlder);
    }
}
