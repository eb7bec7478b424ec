package org.quorate.agents.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.system.Paths;

/** Two folders stand for the nodes a and b. */
class ServiceFilesTest {
    private static final Element CLUSTER = ClusterFile.parse("""
            <cluster name="c" config_version="1"><rm><service name="web">
              <fs name="data" device="/dev/sdb" mountpoint="/srv/data"/>
              <systemd name="app" unit="app" __files="/etc/app/, /etc/app/key /srv/data/conf"/>
              <script name="job" file="/opt/job" __health="/opt/probe -q"/>
              <ocf name="db" provider="heartbeat" type="mysql" passwd="from-file:/etc/word"/>
            </service></rm></cluster>""".getBytes(UTF_8)).root().orElseThrow();
    private static final ServiceSettings WEB = ServiceSettings.allOf(CLUSTER).get("service:web");

    @TempDir
    private Path folder;
    private final FileLister lister = new FileLister();

    private Path put(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        return Files.writeString(folder.resolve(file), text);
    }

    private FileCopies copies(String node) {
        var roots = new FileRoots(CLUSTER, new Paths(folder.resolve(node)));
        return new FileCopies(roots, roots.of(WEB), folder.resolve("kept"));
    }

    private List<ServiceFile> list(String node) throws IOException {
        var files = new ArrayList<ServiceFile>();
        for (var root : copies(node).allowed()) {
            files.addAll(new FileLister().list(copies(node).roots(), root));
        }
        return files;
    }

    private String state(String path) {
        return lister.summaries(CLUSTER, "a", new Paths(folder.resolve("a"))).stream()
                .filter(one -> one.path().equals(path)).findFirst().orElseThrow().state();
    }

    @Test
    void scriptsUnitsAndValueFilesCountWithoutBeingNamed() throws IOException {
        put("a/usr/lib/systemd/system/app.service", "");

        assertThat(copies("a").allowed()).map(root -> root.path().toString()).containsExactly("/etc/app",
                "/etc/systemd/system/app.service", "/etc/systemd/system/app.service.d", "/etc/word", "/opt/job",
                "/opt/probe", "/usr/lib/systemd/system/app.service");
    }

    @Test
    void theStateFollowsContentModeAndNamesButNotTimes() throws IOException {
        assertThat(state("/etc/app")).isEqualTo(ServiceFile.Summary.MISSING);
        var key = put("a/etc/app/key", "one");
        String first = state("/etc/app");

        assertThat(state("/etc/app")).isEqualTo(first);
        put("a/etc/app/key", "other");
        assertThat(state("/etc/app")).isNotEqualTo(first);
        put("a/etc/app/key", "one");
        assertThat(state("/etc/app")).isEqualTo(first);
        Files.setAttribute(key, "unix:mode", 0711);
        assertThat(state("/etc/app")).isNotEqualTo(first);
        Files.write(key, new byte[(int) FileLister.MOST_BYTES + 1]);
        assertThat(state("/etc/app")).isEqualTo(ServiceFile.Summary.TOO_LARGE);
    }

    @Test
    void aCopyMakesTheNodesEqualAndKeepsWhatItReplaces() throws IOException {
        Files.setAttribute(put("a/etc/app/tls/key", "new"), "unix:mode", 0600);
        Files.createSymbolicLink(folder.resolve("a/etc/app/live"), Path.of("tls/key"));
        put("a/opt/job", "job");
        put("b/opt/job", "former");
        put("b/etc/app/live", "old");
        put("b/etc/app/stale", "stale");

        copies("b").write(ServiceFile.absent("/etc/app/stale"), new byte[0]);
        for (var file : list("a")) {
            copies("b").write(file, copies("a").read(file));
        }

        assertThat(list("b")).isEqualTo(list("a"));
        assertThat(folder.resolve("b/etc/app/live")).hasContent("new");
        assertThat(folder.resolve("kept/etc/app/live")).hasContent("old");
        assertThat(folder.resolve("kept/etc/app/stale")).hasContent("stale");
    }

    @Test
    void aFileThatHasChangedSinceThePreviewIsNotSent() throws IOException {
        put("a/opt/job", "seen");
        var listed = list("a").getFirst();
        put("a/opt/job", "unseen");

        assertThatIOException().isThrownBy(() -> copies("a").read(listed)).withMessageContaining("has changed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/shadow", "/etc/app/../shadow", "/etc/app/up/shadow", "/etc/application"})
    void nothingOutsideTheServicesFilesIsTouched(String path) throws IOException {
        var shadow = put("b/etc/shadow", "root");
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("b/etc/app")).resolve("up"), Path.of(".."));

        assertThatIOException().isThrownBy(() -> copies("b").write(ServiceFile.absent(path), new byte[0]));

        assertThat(shadow).hasContent("root");
    }

    @Test
    void aFolderAboveANamedFileIsNotCreated() throws IOException {
        put("a/opt/job", "secret");
        var job = list("a").getFirst();

        assertThatIOException().isThrownBy(() -> copies("b").write(job, copies("a").read(job)))
                .withMessageStartingWith("the folder /opt is missing");
    }

    @Test
    void aMissingFolderOrOwnerIsFoundBeforeAnyCopy() throws IOException {
        put("a/etc/app/one", "");
        put("a/etc/app/two", "");
        put("a/opt/job", "");
        put("b/etc/other", "");
        var samples = FileCopies.samples(list("a"));
        var foreign = new ServiceFile("/etc/app/new/key", ServiceFile.Kind.FILE, "", 0600, "no-such-user", "root");

        assertThat(samples).map(ServiceFile::path).containsExactly("/etc/app", "/opt/job");
        assertThatThrownBy(() -> copies("b").requirePlaceFor(samples)).hasMessageContaining("/opt is missing");
        assertThatThrownBy(() -> copies("b").requirePlaceFor(List.of(foreign))).hasMessageContaining("no-such-user");
    }

    @Test
    void aMissingHealthProgramOrValueFileIsNamed() throws IOException {
        assertThat(copies("a").roots().missingInputs(WEB)).containsExactly("program /opt/probe", "file /etc/word");
        var probe = put("a/opt/probe", "");
        put("a/etc/word", "");
        assertThat(copies("a").roots().missingInputs(WEB)).containsExactly("program /opt/probe");
        Files.setAttribute(probe, "unix:mode", 0700);
        assertThat(copies("a").roots().missingInputs(WEB)).isEmpty();
    }
}
