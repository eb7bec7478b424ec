package org.quorate.agents;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.quorate.config.xml.ClusterFile;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;

/** Asks an agent for its meta-data. It is run with a search path and the folder of agents, and nothing else. */
public final class MetaDataQuery {
    /** An agent that has not said by then what it is, is none. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private MetaDataQuery() {}

    /**
     * What an agent prints until it ends; nothing, or not all, if it had to be killed for taking too long. Each letter
     * stands for a byte, since only the text itself says how it is encoded.
     *
     * @param root told to it as {@code OCF_ROOT}
     * @throws IOException when it cannot be run
     */
    public static String ask(Path agent, Path root) throws IOException {
        return ask(agent, root, PATIENCE);
    }

    static String ask(Path agent, Path root, Duration limit) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(agent.toAbsolutePath().toString(), "meta-data")
                .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "OCF_ROOT", root.toString()));
        var output = new CapturedOutput(ClusterFile.LARGEST);
        try {
            // In our own session: an agent that cannot be executed must fail here, and Ctrl-C must reach it.
            var child = Shortage.outlast(agent.toString(), limit, () -> new ChildProcess(builder.start()));
            child.copyOutputTo(output);
            child.await(limit);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + agent + " ran");
        }
        return output.text(StandardCharsets.ISO_8859_1);
    }
}
