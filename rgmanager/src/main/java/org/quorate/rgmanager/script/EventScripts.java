package org.quorate.rgmanager.script;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.quorate.rgmanager.agent.OutputExcerpt;
import org.quorate.rgmanager.core.state.ServicesEffect.RunScript;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs event scripts, each in a session of its own. Any thread may call this. */
public final class EventScripts implements Closeable {
    /** The exit code of a script that could not be run. */
    private static final int CANNOT_RUN = 126;
    private static final int LONGEST_LINE = 1 << 16;
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    /** How long a script's last call is waited for after its exit: a daemon that it left may keep the pipe open. */
    private static final Duration LAST_CALL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(EventScripts.class);

    private final Path folder;
    private final Path texts;
    private final Map<Long, ScriptSession> talks = new ConcurrentHashMap<>();

    /** Who hears what a script says; by a thread of the script. */
    public interface Listener {
        /** It calls a function; nothing more comes before {@link EventScripts#answer}. */
        void said(String line);

        /** It ended. */
        void ended(int exitCode);
    }

    /** A script that is to run or runs, and the answer that it waits for. */
    private static final class ScriptSession {
        private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();
        private Optional<ChildProcess> process = Optional.empty();
        private boolean over;

        /** Whether it may go on. */
        synchronized boolean isWanted(ChildProcess begun) {
            process = Optional.of(begun);
            return !over;
        }

        synchronized void requireWanted() throws IOException {
            if (over) {
                throw new IOException("it was ended before it could begin");
            }
        }

        synchronized void end() {
            over = true;
            process.ifPresent(ChildProcess::kill);
            answers.add(Optional.empty());
        }
    }

    /**
     * Nothing runs.
     *
     * @param folder where scripts are that are named without a folder, and what they may include
     * @param texts  where the texts of scripts that stand in cluster.conf are put while they run
     */
    public EventScripts(Path folder, Path texts) {
        this.folder = folder;
        this.texts = texts;
    }

    /** Runs a script. */
    public void start(RunScript run, Listener listener) {
        var talk = new ScriptSession();
        talks.put(run.number(), talk);
        Thread.ofVirtual().name("event-script-" + run.name())
                .start(() -> listener.ended(exitCodeOf(run, talk, listener)));
    }

    private int exitCodeOf(RunScript run, ScriptSession talk, Listener listener) {
        try {
            Files.createDirectories(texts);
            var command = ScriptCommand.of(run.script(), folder, texts, "event-" + run.number() + ".script");
            try {
                return converse(run, talk, command, listener);
            } finally {
                if (command.temporary().isPresent()) {
                    Files.deleteIfExists(command.temporary().get());
                }
            }
        } catch (IOException failed) {
            LOG.error("event script {}: cannot be run: {}", run.name(), failed.getMessage());
            return CANNOT_RUN;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return CANNOT_RUN;
        } finally {
            talks.remove(run.number());
        }
    }

    private int converse(RunScript run, ScriptSession talk, ScriptCommand command, Listener listener)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command.words());
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        builder.environment().put("OCF_ROOT", folder.toString());
        builder.environment().putAll(run.variables());
        var child = Shortage.outlast("event script " + run.name(), Duration.ZERO, () -> {
            talk.requireWanted();
            return ChildProcess.start(builder);
        });
        try {
            if (!talk.isWanted(child)) {
                return CANNOT_RUN;
            }
            child.copyErrorsTo(new OutputExcerpt(line -> LOG.info("event script {}: {}", run.name(), line)));
            // Not a virtual thread: blocked on a pipe, that would keep one of the few carriers.
            var calls = Thread.ofPlatform().daemon().name("event-script-" + run.name() + "-calls")
                    .start(() -> answerCalls(run, child.process(), talk, listener));
            // The core keeps the time, because a script is not charged for waiting on an answer.
            int code = child.await(ChronoUnit.FOREVER.getDuration()).orElseThrow();
            child.killAndWait();
            calls.join(LAST_CALL);
            return code;
        } finally {
            talk.end();
        }
    }

    private static void answerCalls(RunScript run, Process process, ScriptSession talk, Listener listener) {
        try (var calls = process.inputReader(StandardCharsets.UTF_8);
                var answers = process.outputWriter(StandardCharsets.UTF_8)) {
            for (var line = line(calls); line.isPresent(); line = line(calls)) {
                listener.said(line.get());
                var answer = talk.answers.take();
                if (answer.isEmpty()) {
                    return;
                }
                answers.write(answer.get());
                answers.newLine();
                answers.flush();
            }
        } catch (IOException gone) {
            // It does not wait for the last answer, which is its own business.
            LOG.debug("event script {}: {}", run.name(), gone.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<String> line(BufferedReader calls) throws IOException {
        var line = new StringBuilder();
        for (int c = calls.read(); c != '\n'; c = calls.read()) {
            if (c < 0) {
                return line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
            }
            if (line.length() == LONGEST_LINE) {
                throw new IOException("a call is longer than " + LONGEST_LINE + " characters");
            }
            line.append((char) c);
        }
        return Optional.of(line.toString());
    }

    /** The answer to the call that a script waits for; it may have ended. */
    public void answer(long number, String line) {
        var talk = talks.get(number);
        if (talk != null) {
            talk.answers.add(Optional.of(line));
        }
    }

    /** Ends a script with all that it started. */
    public void end(long number) {
        var talk = talks.get(number);
        if (talk != null) {
            talk.end();
        }
    }

    /** Ends all that still run. */
    @Override
    public void close() {
        talks.keySet().forEach(this::end);
    }
}
