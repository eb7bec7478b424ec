package org.quorate.conga.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.security.Identity;
import org.quorate.system.AtomicFile;

class AuditLogTest {
    @TempDir
    Path folder;
    private Instant now = Instant.EPOCH;

    private AuditLog open() throws IOException {
        return new AuditLog(folder, Identity.open(folder.resolve("identity.pem"), List.of()), () -> now);
    }

    private static void add(AuditLog log, String user) {
        log.add(new AuditLog.Origin(user, "local", "", ""), "fence", "two\nlines", "allowed");
    }

    private void editFirstDay() throws IOException {
        var file = folder.resolve("1970-01-01.jsonl");
        AtomicFile.write(file, Files.readString(file).replace("ann", "eve").getBytes(UTF_8), 0600);
    }

    @Test
    void chainSurvivesARestartAndShowsAnEdit() throws IOException {
        add(open(), "ann");
        var log = open();
        add(log, "bob");
        assertThat(log.recent().entries()).extracting(AuditLog.Entry::user).containsExactly("bob", "ann");
        assertThat(log.recent().intact()).isTrue();
        editFirstDay();
        assertThat(log.recent().intact()).isFalse();
    }

    @Test
    void sealShowsAnEditOfTheLastLine() throws IOException {
        add(open(), "ann");
        now = now.plus(Duration.ofDays(1));
        assertThat(open().recent().intact()).isTrue();
        editFirstDay();
        assertThat(open().recent().intact()).isFalse();
    }

    @ParameterizedTest(name = "days of {0} MiB: the last {1} stay")
    @CsvSource({"1 1 1, 3", "511 511 1, 3", "1 512 512, 1", "1 1 600 600, 1", "600 600 1, 2", "1 2000, 0"})
    void daysBeyondOneGibibyteAreDeletedOldestFirst(String mebibytes, int kept) throws IOException {
        var written = new ArrayList<Path>();
        for (String size : mebibytes.split(" ")) {
            var file = folder.resolve(LocalDate.EPOCH.plusDays(written.size() / 2) + ".jsonl");
            try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(Long.parseLong(size) << 20);
            }
            written.addAll(List.of(file, Files.createFile(Path.of(file + ".sig"))));
        }
        now = now.plus(Duration.ofDays(10));
        var log = open();
        add(log, "ann");

        now = now.plus(Duration.ofDays(1));
        add(log, "bob");

        assertThat(written.stream().filter(Files::exists))
                .isEqualTo(written.subList(written.size() - 2 * kept, written.size()));
        assertThat(folder.resolve("1970-01-11.jsonl")).content().contains("ann");
    }

    @Test
    void sealedFileStaysClosedWhenTheClockGoesBack() throws IOException {
        var log = open();
        add(log, "ann");
        now = now.plus(Duration.ofDays(1));
        log.sealFinishedDay();
        now = Instant.EPOCH;
        add(open(), "bob");
        assertThat(folder.resolve("1970-01-02.jsonl")).content().contains("bob");
        assertThat(open().recent().intact()).isTrue();
    }
}
