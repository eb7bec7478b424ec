package org.quorate.ccsd.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.protocol.ccs.Change;
import org.quorate.system.Paths;

class VersionHistoryTest {
    @TempDir
    Path root;

    private Paths paths;
    private VersionHistory history;

    @BeforeEach
    void begin() {
        paths = new Paths(root);
        history = new VersionHistory(paths);
    }

    private static Change change(int version, String how) {
        return new Change(version, HexFormat.of().toHexDigits(version), 9, 1_700_000_000_000L, "node1", "root (al)",
                how);
    }

    @Test
    void keepsEntriesInOrderAcrossRestarts() throws Exception {
        assertThat(history.changes()).isEmpty();
        history.add(change(6, "update"), "six".getBytes(UTF_8));
        history.add(change(7, "taken over\tfrom\nnode2"), "seven".getBytes(UTF_8));
        var next = new VersionHistory(paths);
        assertThat(next.changes()).containsExactly(change(6, "update"), change(7, "taken over from node2"));
        assertThat(next.document(6)).hasValueSatisfying(text -> assertThat(text).asString(UTF_8).isEqualTo("six"));
        assertThat(next.document(5)).isEmpty();
    }

    @Test
    void theOldestGoesWhereThereAreTooMany() throws Exception {
        for (int version = 1; version <= VersionHistory.KEPT + 3; version++) {
            history.add(change(version, "update"), "text".getBytes(UTF_8));
        }
        assertThat(history.changes()).hasSize(VersionHistory.KEPT).startsWith(change(4, "update"));
        assertThat(history.document(3)).isEmpty();
        try (var files = Files.list(paths.historyFolder())) {
            assertThat(files).hasSize(VersionHistory.KEPT + 1);
        }
    }

    @Test
    void aDamagedLineIsLeftOut() throws Exception {
        history.add(change(6, "update"), "six".getBytes(UTF_8));
        var index = paths.historyFolder().resolve("index");
        Files.write(index, "7\t../../etc/passwd\tx\n8\tab\t?\t9\ta\tb\tc\n\377\n".getBytes(ISO_8859_1),
                StandardOpenOption.APPEND);
        assertThat(history.changes()).containsExactly(change(6, "update"));
        history.add(change(9, "update"), "nine".getBytes(UTF_8));
        assertThat(Files.readAllLines(index)).hasSize(2);
    }
}
