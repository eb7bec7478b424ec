package org.quorate.walk;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.system.PrivateLock;
import org.quorate.system.ProcessOwner;

/** The processes that a walk may have on this node. The script {@link #SCRIPT} starts them. */
public record WalkProcesses(Paths paths) {
    /** The script, in the installed tree. */
    public static final String SCRIPT = "/usr/lib/quorate/walk";
    /** The word of {@code quorate} that runs the driver, and the name of its lock on this node. */
    public static final String DRIVER = "walk-driver";
    /** The attribute of a node by which a driver asks it for its part of a step, beside release 0.6.0. */
    public static final String TURN = WalkNote.ATTRIBUTE + "-turn";
    /** The attribute by which that node answers. */
    public static final String ANSWER = WalkNote.ATTRIBUTE + "-answer";

    private static final int LINE_BYTES = 4096;
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    /** Starts a driver, which ends at once if it is not needed. */
    public void startDriver() throws IOException, InterruptedException {
        start("drive");
    }

    /** Starts the process that removes a patch's files at its end, and takes the turns that come as attributes. */
    public void startServer() throws IOException, InterruptedException {
        start("serve");
    }

    /** Takes a turn, and returns the line that says how far it has come. */
    public String take(Turn turn) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("/bin/sh", paths.at(SCRIPT).toString()));
        command.addAll(switch (turn.mode()) {
            case LOOK -> List.of("answer");
            case BEGIN -> List.of("take", "0");
            case AWAIT -> List.of("take", Long.toString(Turn.WAIT.toSeconds()));
        });
        command.addAll(List.of(turn.words().split(" ")));
        var line = new CapturedOutput(LINE_BYTES);
        var script = ChildProcess.start(new ProcessBuilder(command).redirectInput(Path.of("/dev/null").toFile())
                .redirectError(Redirect.DISCARD));
        script.copyOutputTo(line);
        if (script.await(START_LIMIT).isEmpty()) {
            throw new IOException("'" + SCRIPT + "' does not answer");
        }
        return line.text(StandardCharsets.US_ASCII).strip();
    }

    private void start(String role) throws IOException, InterruptedException {
        var status = ChildProcess.start(new ProcessBuilder("/bin/sh", paths.at(SCRIPT).toString(), "start", role)
                .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)).await(START_LIMIT);
        if (status.orElse(1) != 0) {
            throw new IOException("'" + SCRIPT + " start " + role + "' has failed");
        }
    }

    private Path pidFile(String name) {
        return paths.at(PrivateLock.FOLDER).resolve(name + ".pid");
    }

    /** The driver calls this every second. */
    public void beat() throws IOException {
        if (ProcessOwner.namedIn(pidFile(DRIVER)).equals(Optional.of(ProcessHandle.current().pid()))) {
            Files.setLastModifiedTime(pidFile(DRIVER), FileTime.fromMillis(System.currentTimeMillis()));
        } else {
            Files.writeString(pidFile(DRIVER), ProcessHandle.current().pid() + "\n");
        }
    }

    /** A value that changes with each {@link #beat}. */
    public long lastBeat() {
        return pidFile(DRIVER).toFile().lastModified();
    }

    /** The driver on this node, if there is one. */
    public Optional<ProcessHandle> driver() {
        return ProcessOwner.namedIn(pidFile(DRIVER)).filter(pid -> arguments(pid).contains(DRIVER))
                .flatMap(ProcessHandle::of);
    }

    /** Whether the process runs that does this node's part. */
    public boolean isServed() {
        return ProcessOwner.namedIn(pidFile("walk-serve")).filter(pid -> arguments(pid).contains("serve")).isPresent();
    }

    /** Whether root has left the command of a patch on this node. */
    public boolean hasCommands() {
        return Stream.ofNullable(paths.stateFolder().toFile().list()).flatMap(Stream::of)
                .anyMatch(name -> name.matches("patch-[0-9]+"));
    }

    /** Java's own call gives up on a long command line. */
    private static List<String> arguments(long pid) {
        try {
            return List.of(Files.readString(Path.of("/proc/" + pid + "/cmdline")).split("\0"));
        } catch (IOException gone) {
            return List.of();
        }
    }
}
