package org.quorate.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.system.CLibrary.call;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/**
 * Starts programs with posix_spawn(3), on 64-bit Linux with glibc 2.34 or later.
 *
 * <p>The JDK has two ways of its own. One needs a helper program that an update of the JDK removes. The other is a
 * fork, which copies the JVM's page tables and so costs more than a whole shell script.
 */
final class PosixSpawn {
    private static final String CLOSE_FROM = "posix_spawn_file_actions_addclosefrom_np";
    /** Room for posix_spawnattr_t or posix_spawn_file_actions_t, which have 336 and 80 bytes. */
    private static final long STRUCT_BYTES = 512;
    /** {@code POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK}; the mask of new attributes is empty. */
    private static final int NEW_SESSION_NO_MASK = 0x80 | 0x08;
    private static final int O_RDONLY = 0;
    /** {@code O_WRONLY | O_CREAT | O_APPEND}. */
    private static final int O_APPENDING = 01 | 0100 | 02000;
    private static final int O_CLOEXEC = 02000000;
    private static final int FILE_MODE = 0666;
    private static final int SIGCHLD = 17;
    private static final int SIG_DFL = 0;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int KILLED_BY_SIGNAL = 128;
    /** The exit status of a child that somebody else has waited for. */
    private static final int STATUS_UNKNOWN = 255;
    private static final Charset NAMES = Charset.forName(System.getProperty("sun.jnu.encoding"));

    static {
        // As the JDK does before its first child: an ignored SIGCHLD is inherited, and would discard every exit status.
        call("signal", SIGCHLD, SIG_DFL);
    }

    /** A child that nobody has waited for yet, and its output if that is a pipe. */
    record Child(long pid, InputStream output) {}

    private PosixSpawn() {}

    /**
     * Starts a program in a new session. Empty if that fails, or if the builder asks for more than a program's path, an
     * environment, input from a file, and both outputs to one pipe or the end of one file.
     */
    static Optional<Child> start(ProcessBuilder builder) {
        var output = builder.redirectOutput();
        if (!CLibrary.has(CLOSE_FROM) || builder.directory() != null || !builder.redirectErrorStream()
                || builder.redirectInput().type() != Redirect.Type.READ || !builder.command().getFirst().startsWith("/")
                || builder.command().stream().anyMatch(word -> word.indexOf(0) >= 0)
                || output != Redirect.PIPE && output.type() != Redirect.Type.APPEND) {
            return Optional.empty();
        }
        try (var arena = Arena.ofConfined()) {
            return output == Redirect.PIPE ? startWithPipe(builder, arena)
                    : spawn(builder, -1, arena).map(pid -> new Child(pid, InputStream.nullInputStream()));
        }
    }

    private static Optional<Child> startWithPipe(ProcessBuilder builder, Arena arena) {
        var ends = arena.allocate(JAVA_INT, 2);
        if (call("pipe2", ends.address(), O_CLOEXEC) != 0) {
            return Optional.empty();
        }
        try {
            // Java has no public way to make a stream of a descriptor.
            var pipe = new FileInputStream("/proc/self/fd/" + ends.getAtIndex(JAVA_INT, 0));
            var child = spawn(builder, ends.getAtIndex(JAVA_INT, 1), arena).map(pid -> new Child(pid, pipe));
            if (child.isEmpty()) {
                pipe.close();
            }
            return child;
        } catch (IOException denied) {
            return Optional.empty();
        } finally {
            call("close", ends.getAtIndex(JAVA_INT, 0));
            call("close", ends.getAtIndex(JAVA_INT, 1));
        }
    }

    /** The pid; {@code pipe} is the descriptor for its output, negative for the builder's file. */
    private static Optional<Integer> spawn(ProcessBuilder builder, int pipe, Arena arena) {
        long actions = arena.allocate(STRUCT_BYTES, Long.BYTES).address();
        long attributes = arena.allocate(STRUCT_BYTES, Long.BYTES).address();
        var pid = arena.allocate(JAVA_INT);
        var environment = builder.environment().entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue()).toList();
        // Neither can fail in glibc, and the attributes own no memory.
        call("posix_spawn_file_actions_init", actions);
        call("posix_spawnattr_init", attributes);
        try {
            boolean started = call("posix_spawnattr_setflags", attributes, NEW_SESSION_NO_MASK) == 0
                    && (pipe >= 0 ? duplicate(actions, pipe, 1)
                            : open(actions, 1, builder.redirectOutput(), O_APPENDING, arena))
                    && duplicate(actions, 1, 2)
                    && open(actions, 0, builder.redirectInput(), O_RDONLY, arena)
                    && call(CLOSE_FROM, actions, 3) == 0
                    && call("posix_spawn", pid.address(), text(builder.command().getFirst(), arena), actions,
                            attributes, texts(builder.command(), arena), texts(environment, arena)) == 0;
            return started ? Optional.of(pid.get(JAVA_INT, 0)) : Optional.empty();
        } finally {
            call("posix_spawn_file_actions_destroy", actions);
        }
    }

    private static boolean duplicate(long actions, int from, int to) {
        return call("posix_spawn_file_actions_adddup2", actions, from, to) == 0;
    }

    private static boolean open(long actions, int descriptor, Redirect file, int flags, Arena arena) {
        return call("posix_spawn_file_actions_addopen", actions, descriptor, text(file.file().getPath(), arena), flags,
                FILE_MODE) == 0;
    }

    /** Waits for a child, and returns its exit status as a shell would. */
    static int awaitExit(ProcessHandle child) {
        try (var arena = Arena.ofConfined()) {
            var result = arena.allocate(JAVA_INT);
            while (call("waitpid", child.pid(), result.address(), 0) < 0) {
                // Otherwise a signal has interrupted the wait.
                if (!child.isAlive()) {
                    return STATUS_UNKNOWN;
                }
            }
            int status = result.get(JAVA_INT, 0);
            return (status & SIGNAL_BITS) == 0 ? status >> Byte.SIZE & 0xff : KILLED_BY_SIGNAL + (status & SIGNAL_BITS);
        }
    }

    /** The address of an array of strings that ends with a null pointer. */
    private static long texts(List<String> texts, Arena arena) {
        var array = arena.allocate(JAVA_LONG, texts.size() + 1L);
        for (int i = 0; i < texts.size(); i++) {
            array.setAtIndex(JAVA_LONG, i, text(texts.get(i), arena));
        }
        return array.address();
    }

    private static long text(String text, Arena arena) {
        byte[] bytes = text.getBytes(NAMES);
        return arena.allocate(bytes.length + 1L).copyFrom(MemorySegment.ofArray(bytes)).address();
    }
}
