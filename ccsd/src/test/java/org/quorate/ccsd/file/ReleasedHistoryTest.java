package org.quorate.ccsd.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ccsd.core.Basis;
import org.quorate.protocol.ccs.Change;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The history of cluster.conf as each release has stored it. An update had added the service {@code batch}. */
class ReleasedHistoryTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | digest       | bytes | time          | by
        0.1.0     | 68d5ed48f706 | 705   | 1799486734571 | root
        0.2.0     | 6183be21d49c | 723   | 1799486335376 | root
        0.3.0     | cc444c239856 | 835   | 1799486216490 | root
        0.4.0     | 148a2f021158 | 851   | 1799486436871 | root
        0.5.0     | 148a2f021158 | 851   | 1799486645411 | root
        0.6.0     | 148a2f021158 | 851   | 1799485951935 | root
        """)
    void readsTheHistory(String release, String digest, int sizeBytes, long atMillis, String by) throws Exception {
        var history = new VersionHistory(new Paths(StoredFiles.copy(release, "a", root)));

        assertThat(history.changes()).map(Change::version).containsExactly(1, 2);
        assertThat(history.changes().getLast()).returns(digest, change -> change.digest().substring(0, 12))
                .returns(sizeBytes, Change::sizeBytes).returns(atMillis, Change::atMillis)
                .returns("10.77.0.1", Change::node).returns(by, Change::by).returns("update", Change::how);
        assertThat(history.document(1).orElseThrow()).asString(UTF_8).contains("\"web\"").doesNotContain("batch");
        assertThat(history.document(2).orElseThrow()).asString(UTF_8).contains("\"web\"", "\"batch\"");
        assertThat(history.has(Document.of(history.document(2).orElseThrow(), release))).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | epoch
        0.2.0     | 15
        0.3.0     | 15
        0.4.0     | 1799486381703
        0.5.0     | 1799486589282
        0.6.0     | 1799485820866
        """)
    void readsTheAgreement(String release, long epoch) throws IOException {
        var paths = new Paths(StoredFiles.copy(release, "a", root));

        var agreed = new AgreementFile(paths).read().orElseThrow();

        assertThat(agreed.basis()).isEqualTo(new Basis(epoch, true));
        assertThat(agreed.document().candidate().version()).isEqualTo(2);
        assertThat(paths.clusterConf()).hasBinaryContent(agreed.document().bytes());
    }
}
