package org.quorate.conga.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    @Test
    void chainSurvivesARestartAndShowsAnEdit(@TempDir Path folder) throws IOException {
        new AuditLog(folder).add("ann", "", "fence", "two\nlines", "allowed");
        var log = new AuditLog(folder);
        log.add("bob", "", "join", "", "allowed");
        assertThat(log.recent().entries()).extracting(AuditLog.Entry::user).containsExactly("bob", "ann");
        assertThat(log.recent().intact()).isTrue();
        for (var file : folder.toFile().listFiles()) {
            Files.writeString(file.toPath(), Files.readString(file.toPath()).replace("ann", "eve"));
        }
        assertThat(log.recent().intact()).isFalse();
    }
}
