package org.quorate.conga.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientsTest {
    private Instant now = Instant.EPOCH;
    private Clients clients;

    @BeforeEach
    void open(@TempDir Path folder) {
        clients = new Clients(folder, () -> now, (_, secret) -> secret.equals("password"));
    }

    private boolean enrol(String secret) throws Exception {
        return clients.enrol("abc", "console", "address", secret);
    }

    @Test
    void codeWorksOnceAndForTenMinutes() throws Exception {
        String late = clients.newCode(false);
        now = now.plusSeconds(600);
        assertThat(enrol(late)).isFalse();
        assertThat(clients.all()).isEmpty();
        String code = clients.newCode(false);
        assertThat(enrol(code)).isTrue();
        assertThat(enrol(code)).isFalse();
    }

    @Test
    void delayDoublesFromTheFifthFailure() throws Exception {
        for (int seconds : List.of(0, 0, 0, 0, 2, 4, 8, 16, 32, 64, 128, 256, 256)) {
            assertThat(enrol("wrong")).isFalse();
            if (seconds > 0) {
                assertThatThrownBy(() -> enrol("password")).hasMessageEndingWith(" " + seconds + " s");
            }
            now = now.plusSeconds(seconds);
        }
        assertThat(enrol("password")).isTrue();
    }
}
