package org.quorate.agents;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.quorate.config.xml.ClusterFile;
import org.quorate.system.ChildProcess;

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
        ProcessBuilder builder = new ProcessBuilder(agent.toAbsolutePath().toString(), "meta-data")
                .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "OCF_ROOT", root.toString()));
        // In our own session: an agent that cannot be executed must fail here, and Ctrl-C must reach it.
        Process process = builder.start();
        Thread limit = Thread.ofVirtual().name("meta-data-limit").start(() -> endLate(process));
        try (InputStream output = process.getInputStream()) {
            return new String(output.readNBytes(ClusterFile.LARGEST), StandardCharsets.ISO_8859_1);
        } finally {
            limit.interrupt();
            if (process.isAlive()) {
                new ChildProcess(process).kill();
            }
        }
    }

    private static void endLate(Process process) {
        try {
            new ChildProcess(process).await(PATIENCE);
        } catch (InterruptedException answered) {
            Thread.currentThread().interrupt();
        }
    }
}
