package org.quorate.postgres;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.server.DraftTrial;

/** The program {@code postgres-supervisor}. Only the agent starts it, with the two FIFOs as input and output. */
public final class Supervisor {
    /** How often an idle supervisor looks whether its instance is still started. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private Supervisor() {}

    /** Runs it. With the argument {@code ready}, it only tries the settings of a draft. */
    public static void main(String[] args) throws InterruptedException, IOException, SQLException {
        if (System.getenv("work") == null) {
            System.err.println("postgres-supervisor: only the agent postgres starts this program");
            System.exit(2);
        }
        // After an internal error the next check starts a new supervisor, which the threads of this one must not delay.
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            Log.write("internal error");
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        var resource = Resource.of(System.getenv());
        if (List.of(args).equals(List.of("ready"))) {
            new DraftTrial(resource, SharedSettings.parse(System.getenv("settings"), System.getenv("rules"))).findings()
                    .forEach(System.out::println);
            return;
        }
        var agent = new AgentLink(resource.name(), System.in, new FileOutputStream(FileDescriptor.out));
        var loop = new CallLoop(resource, agent);
        loop.openRolePort();
        // The agent removes that file when it stops, also if it cannot reach this process.
        do {
            for (var call = agent.awaitCall(IDLE); call.isPresent(); call = agent.awaitCall(IDLE)) {
                loop.serve(call.get());
            }
        } while (Files.exists(resource.work().resolveSibling("started")));
        Runtime.getRuntime().halt(0);
    }
}
