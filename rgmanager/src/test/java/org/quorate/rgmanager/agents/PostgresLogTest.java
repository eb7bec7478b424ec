package org.quorate.rgmanager.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of the agent {@code postgres}, which needs no server. */
class PostgresLogTest {
    @Test
    void jobThatIsFirstToWriteClosesTheLogToOtherUsers(@TempDir Path folder) throws IOException {
        Program.needs("flock", "setsid");
        var outcome = Program.run(List.of("sh", "-c", """
                umask 022; here=$0; . "$here/postgres-shellfuncs"
                validate && mkdir -p "$run" && start_job true && flock "$run/job.lock" true
                """, Program.AGENTS.toString()), Map.of("QUORATE_ROOT", folder.toString(), "OCF_RESKEY_name", "db",
                "OCF_RESKEY_data", folder + "/data"));
        assertThat(outcome.status()).as(outcome.output()).isZero();
        assertThat(Files.getPosixFilePermissions(folder.resolve("var/log/cluster/postgres-db.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }
}
