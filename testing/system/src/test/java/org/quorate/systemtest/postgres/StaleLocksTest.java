package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.testing.Loopback;

/** The lock files of a killed server, with a pid that another process of its user has by now. */
@Tag("installed")
@Tag("nightly")
@Tag("part-postgres")
class StaleLocksTest extends OnPostgresNodes {
    private static final String LOCK = ".s.PGSQL." + Loopback.PORT + ".lock";

    private ProcessHandle heir;

    @AfterEach
    void endHeir() {
        if (heir != null) {
            heir.destroyForcibly();
        }
    }

    /** The second socket is in a directory whose name needs quotes. The first one is the supervisor's. */
    private void loseThePrimaryAndLeaveItsLocks() throws IOException {
        create(2, "on");
        a.asOwner("mkdir \"$(printf 'second, \\303\\274')\"");
        a.configure("unix_socket_directories = ' %1$s , \"%1$s/second, ü\", @quorate-%2$s'".formatted(a.root, a.name));
        cluster.form();
        a.sql("insert into t values (1)");
        a.asOwner("cp " + LOCK + " kept");
        a.cutPower();
        cluster.promote(b);
        heir = ProcessHandle.of(Long.parseLong(a.asOwner("sleep 600 & echo $!"))).orElseThrow();
        a.asOwner("mv kept %1$s && sed -i '1s/.*/%2$d/' %1$s second*/%1$s data/postmaster.pid"
                .formatted(LOCK, heir.pid()));
    }

    @ParameterizedTest
    @ValueSource(strings = {":", "rm data/postmaster.pid", "touch data/quorate.clone", "rm -r data/*",
        "truncate -s 0 data/postmaster.pid .s.*.lock second*/.s.*.lock"})
    void theServerComesBack(String meanwhile) throws IOException {
        loseThePrimaryAndLeaveItsLocks();
        a.asOwner(meanwhile);

        a.succeeds("start");

        cluster.awaitSynchronous(a);
        assertThat(a.rows()).isEqualTo("1");
        assertThat(heir.isAlive()).isTrue();
    }

    @Test
    void theLockOfAnotherDataDirectoryStays() throws IOException {
        loseThePrimaryAndLeaveItsLocks();
        String foreign = a.asOwner("sed -i '2s/$/2/' " + LOCK + " && cat " + LOCK);

        assertThat(a.call("start", Map.of()).out()).contains(LOCK + "\" already exists");

        assertThat(a.asOwner("cat " + LOCK)).isEqualTo(foreign);
    }
}
