package org.quorate.tools.lock;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.dlm.DlmClient;
import org.quorate.api.dlm.DlmReply;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The way to this node's dlmd. */
public final class LockDaemons {
    private static final Duration SHORT = Duration.ofSeconds(1);

    private LockDaemons() {}

    /**
     * Connects.
     *
     * @throws IOException when none answers
     */
    public static DlmClient connect(Paths paths, String program) throws IOException {
        return DlmClient.connect(paths.socket("dlmd"), program, _ -> { });
    }

    /** The lockspaces that are open here; empty where no dlmd answers soon, or not to this user. */
    public static Optional<List<DlmReply.Lockspace>> lockspaces(Paths paths, String program) {
        try (var dlmd = connect(paths, program)) {
            return Optional.of(dlmd.lockspaces(SHORT));
        } catch (IOException | RefusedException silent) {
            return Optional.empty();
        }
    }
}
