package org.quorate.agents.ready;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.cli.ValueFiles;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;

/** Runs questions as processes with a time limit. Any thread may ask. */
final class QuestionProcesses {
    private static final int MOST_BYTES = 65_536;

    private final Duration limit;
    private final ValueFiles files = new ValueFiles();
    /** The last killed process of each agent. While it lives on, as on a dead disk, no other joins it. */
    private final Map<Path, ChildProcess> killed = new ConcurrentHashMap<>();

    QuestionProcesses(Duration limit) {
        this.limit = limit;
    }

    /** The mount points are no part of a question, so that a new file system does not void all answers. */
    Answer ask(Question question, String mounts) {
        if (killed.computeIfPresent(question.agent(), (_, one) -> one.survivors().isEmpty() ? null : one) != null) {
            return Answer.none("an earlier test by its agent still hangs");
        }
        boolean own = question.form() == Question.Form.READY;
        var builder = new ProcessBuilder(question.agent().toString(), own ? "ready" : "validate-all")
                .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(!own);
        builder.environment().clear();
        question.environment().forEach((name, value) ->
                builder.environment().put(name, files.resolve(value, _ -> { })));
        builder.environment().putAll(
                Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C", "QUORATE_MOUNTS", mounts));
        try {
            var child = ChildProcess.start(builder);
            var output = new CapturedOutput(MOST_BYTES);
            child.copyOutputTo(output);
            var status = child.await(limit);
            if (status.isEmpty()) {
                killed.put(question.agent(), child);
                return Answer.none("its agent did not answer within " + limit.toSeconds() + " s");
            }
            return Answer.of(question, status.getAsInt(), output.text(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            return Answer.none("its agent cannot be run");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Answer.none("its agent was interrupted");
        }
    }
}
