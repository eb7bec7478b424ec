package org.quorate.postgres.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs PostgreSQL's programs, and others, with an environment of their own. */
public final class Programs {
    private static final int OLDEST_VERSION = 15;
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Resource resource;
    private final SignalShell signals;

    /** For this resource. */
    public Programs(Resource resource) {
        this.resource = resource;
        signals = new SignalShell(builder(SignalShell.COMMAND), LIMIT);
    }

    /** The path of a program of this major version of PostgreSQL. */
    public String of(int version, String program) throws IOException {
        if (version < OLDEST_VERSION) {
            throw new IOException(resource.data() + " is not a data directory of PostgreSQL 15 or later");
        }
        return resource.bindir().map(Stream::of).orElseGet(() -> Stream.of("/usr/lib/postgresql/" + version + "/bin",
                        "/usr/pgsql-" + version + "/bin", "/usr/bin").map(Path::of))
                .filter(folder -> Files.isExecutable(folder.resolve("postgres"))).findFirst()
                .orElseThrow(() -> new IOException("cannot find PostgreSQL " + version + "; install it, or set bindir"))
                .resolve(program).toString();
    }

    /**
     * Runs a short command, and returns its output.
     *
     * @throws IOException with the first line of its errors, if it fails or does not end
     */
    public String output(String... command) throws IOException {
        return finish(begin(command), command[0]);
    }

    /** Starts a command for {@link #finish}. Its output must fit into a pipe. */
    public Process begin(String... command) throws IOException {
        var builder = asServer(List.of(command));
        // The output is parsed.
        builder.environment().put("LC_ALL", "C");
        return builder.start();
    }

    /** Waits for a command that {@link #begin} has started. */
    public String finish(Process process, String name) throws IOException {
        try (var out = process.getInputStream(); var err = process.getErrorStream()) {
            if (!process.waitFor(LIMIT)) {
                process.destroyForcibly();
                throw new IOException(name + " does not end");
            }
            if (process.exitValue() != 0) {
                throw new IOException(new String(err.readAllBytes(), UTF_8).lines().findFirst()
                        .orElse(name + " has failed with status " + process.exitValue()));
            }
            return new String(out.readAllBytes(), UTF_8).strip();
        } catch (InterruptedException _) {
            process.destroyForcibly();
            throw new InterruptedIOException("interrupted while waiting for " + name);
        }
    }

    /** Starts a shell script in a session of its own, so that it outlives the supervisor. It writes to the log. */
    public Process detach(String script, List<String> arguments) throws IOException {
        return asServer(Stream.concat(Stream.of("setsid", "sh", "-c", "exec >&2; " + script, "sh"), arguments.stream())
                .toList()).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** A command with the variables that the server has. */
    public ProcessBuilder asServer(List<String> command) {
        var builder = builder(command);
        builder.environment().putAll(ServerEnvironment.of(resource));
        return builder;
    }

    /** Sends a signal, by its name. A process that is gone needs none. */
    public void signal(String name, long pid) throws IOException {
        signals.send(name, pid);
    }

    private ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command).directory(resource.work().toFile())
                .redirectInput(new File("/dev/null"));
        builder.environment().keySet().retainAll(List.of("PATH"));
        return builder;
    }
}
