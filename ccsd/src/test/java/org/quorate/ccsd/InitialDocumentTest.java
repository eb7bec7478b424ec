package org.quorate.ccsd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.AgreementFile;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.EditNote;
import org.quorate.ccsd.file.InForceFiles;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.daemon.StartFailure;
import org.quorate.system.Paths;

/** The configuration that a node chooses from its own disk at start. */
class InitialDocumentTest {
    private static final long EPOCH = 7;
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path root;

    private Paths paths;
    private ConfigStore store;
    private VersionHistory history;

    @BeforeEach
    void begin() {
        paths = new Paths(root);
        store = new ConfigStore(paths);
        history = new VersionHistory(paths);
    }

    private static Document document(int version) throws Exception {
        return Document.of(text(version).getBytes(StandardCharsets.UTF_8), "cluster.conf");
    }

    private static String text(int version) {
        return "<cluster name='a' config_version='" + version + "'><clusternodes><clusternode name='n1' nodeid='1'/>"
                + "</clusternodes></cluster>";
    }

    private void inForce(int version) throws Exception {
        try (var files = new InForceFiles(paths, store, document(version))) {
            files.activate(document(version), new Basis(EPOCH, true));
        }
        history.add(document(version).change(0, "n1", "root", "update"), document(version).bytes());
    }

    private InitialDocument found() throws StartFailure {
        return InitialDocument.find(store, history, paths);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 9"})
    void usesACopiedFileWithAResourceErrorOnlyIfTheErrorIsOld(boolean oldError, int used) throws Exception {
        String broken = "<rm><service name='web'><ip ref='10.0.0.1'/></service></rm></cluster>";
        inForce(2);
        if (oldError) {
            byte[] active = text(3).replace("</cluster>", broken).getBytes(StandardCharsets.UTF_8);
            new AgreementFile(paths).record(Document.of(active, "cluster.conf"), EPOCH);
        }
        Files.writeString(paths.clusterConf(), text(9).replace("</cluster>", broken));
        assertThat(found().document().candidate().version()).isEqualTo(used);
        assertThat(found().onDisk()).isTrue();
    }

    @Test
    void servesAPastedFileWellFormedAndDoesNotTakeItForAnEdit() throws Exception {
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), "\n<?xml version='1.0'?>" + text(1));
        var pasted = found().document();
        new InForceFiles(paths, store, pasted).close();
        assertThat(pasted.bytes()).asString().startsWith("<?xml");
        assertThat(new EditNote(paths).isOf(pasted.bytes())).isFalse();
        assertThat(store.keepEdited(pasted, document(2))).isEmpty();
    }

    @Test
    void usesTheAgreedVersionWithItsEpoch() throws Exception {
        inForce(2);
        assertThat(found().document().candidate()).isEqualTo(document(2).candidate());
        assertThat(found().basis()).isEqualTo(new Basis(EPOCH, true));
    }

    @Test
    void acceptsFilesStoredByAnOlderCcsd() throws Exception {
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), text(3));
        history.add(document(3).change(0, "n1", "root", "update"), document(3).bytes());
        assertThat(found().document().candidate().version()).isEqualTo(3);
        assertThat(found().basis()).isEqualTo(Basis.UNKNOWN);
    }

    @Test
    void aFileThatWasEditedWhileCcsdRanStaysAndDoesNotCount() throws Exception {
        inForce(2);
        try (var files = new InForceFiles(paths, store, document(2))) {
            files.watch();
            Files.writeString(paths.clusterConf(), text(9));
            // No last look: the power fails.
            await().atMost(LIMIT).until(() -> found().document().candidate().version() == 2);
        }
        assertThat(found().onDisk()).isTrue();
        assertThat(paths.clusterConf()).hasContent(text(9));
    }

    @Test
    void aFileThatWasPutThereWhileCcsdDidNotRunCounts() throws Exception {
        inForce(2);
        Files.writeString(paths.clusterConf(), text(9));
        assertThat(found().document().candidate().version()).isEqualTo(9);
        assertThat(found().basis()).isEqualTo(new Basis(EPOCH, false));
    }

    @Test
    void aTornOrHalfWrittenFileDoesNotKeepTheNodeFromStarting() throws Exception {
        inForce(2);
        Files.writeString(paths.clusterConf(), text(9).substring(0, 60));
        assertThat(found().document().candidate().version()).isEqualTo(2);
        assertThat(found().onDisk()).isTrue();
    }

    @Test
    void aCopyFromBeforeTheLastUpdateDoesNotCount() throws Exception {
        inForce(1);
        inForce(2);
        Files.writeString(paths.clusterConf(), text(1));
        assertThat(found().document().candidate().version()).isEqualTo(2);
        assertThat(found().onDisk()).isFalse();
    }

    @Test
    void completesAnUpdateInterruptedByPowerLoss() throws Exception {
        inForce(1);
        new AgreementFile(paths).record(document(2), EPOCH);
        assertThat(found().document().candidate().version()).isEqualTo(2);
    }

    @Test
    void anUpdateByAnOlderCcsdSinceTheLastRecordCounts() throws Exception {
        inForce(1);
        store.activate(document(2));
        history.add(document(2).change(0, "n1", "root", "update"), document(2).bytes());
        assertThat(found().document().candidate().version()).isEqualTo(2);
    }

    @Test
    void aMissingFileIsWrittenAgain() throws Exception {
        inForce(2);
        Files.delete(paths.clusterConf());
        assertThat(found().document().candidate().version()).isEqualTo(2);
        assertThat(found().onDisk()).isFalse();
    }

    @Test
    void reportsAndKeepsARecordOfUnknownFormat() throws Exception {
        inForce(2);
        var record = paths.historyFolder().resolve("agreed");
        Files.writeString(record, "quorate agreement, format 2\n\n" + text(5));
        assertThatThrownBy(() -> new AgreementFile(paths).read()).isInstanceOf(IOException.class)
                .hasMessageContaining("format");
        assertThat(found().document().candidate().version()).isEqualTo(2);
    }

    @Test
    void asksForTheKeyOnAnEmptyNode() {
        assertThatThrownBy(this::found).isInstanceOf(StartFailure.class)
                .hasMessageContaining("copy " + paths.authKey() + " from a member");
    }
}
