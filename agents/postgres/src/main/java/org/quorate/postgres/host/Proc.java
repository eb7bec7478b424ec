package org.quorate.postgres.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A process, as {@code /proc} shows it. */
public record Proc(long pid) {
    /** The process whose pid is the first word of a text, if there is such a word. */
    public static Optional<Proc> named(String text) {
        return Optional.of(text.strip().split("\\s", 2)[0]).filter(word -> word.matches("[1-9][0-9]{0,9}"))
                .map(word -> new Proc(Long.parseLong(word)));
    }

    /** All processes. */
    public static Stream<Proc> all() throws IOException {
        return TextFiles.names(Path.of("/proc")).stream().filter(name -> Character.isDigit(name.charAt(0)))
                .map(name -> new Proc(Long.parseLong(name)));
    }

    private Path file(String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }

    /** The letter of its state, such as {@code S} or {@code T}; a blank if it is gone. */
    public char state() {
        String stat = TextFiles.read(file("stat"));
        return stat.isEmpty() ? ' ' : stat.charAt(stat.lastIndexOf(')') + 2);
    }

    /** Its arguments, or the title that it has given itself. */
    public String title() {
        return TextFiles.read(file("cmdline")).replace('\0', ' ').strip();
    }

    /** Whether this is its current directory. A zombie has none. */
    public boolean worksIn(Path directory) {
        try {
            return Files.isSameFile(file("cwd"), directory);
        } catch (IOException _) {
            return false;
        }
    }

    /** Whether it is a process of a server with this data directory. After a reboot, a pid may be anybody's. */
    public boolean serves(Path data) {
        return List.of("postgres\n", "postmaster\n").contains(TextFiles.read(file("comm"))) && worksIn(data);
    }

    /** For a process with one thread. */
    public List<Proc> children() {
        var list = file("task/" + pid + "/children");
        // Not every kernel has that file, and the other way reads all processes.
        return Files.exists(list) ? Stream.of(TextFiles.read(list).split(" ")).flatMap(word -> named(word).stream())
                .toList() : ProcessHandle.of(pid).stream().flatMap(ProcessHandle::children)
                .map(child -> new Proc(child.pid())).toList();
    }

    /** Sends SIGKILL. */
    public void kill() {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
}
