package org.quorate.conga.node;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.BootList;
import org.quorate.change.ClusterChange;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.host.InitScript;
import org.quorate.conga.http.ApiException;
import org.quorate.health.read.LinkRemoval;
import org.quorate.health.read.PausedNodes;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.Change;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.KeyFiles;

/** This node's cluster.conf and cluster key. Updates of a running cluster go through ccsd: to all members or none. */
public final class NodeConfiguration {
    private final Paths paths;

    /** A new configuration for the running cluster. */
    public record Update(String text, String by, String comment, boolean force) {}

    /** The cluster key in Base64; empty if there is none. */
    public record Key(String base64) {}

    public NodeConfiguration(Paths paths) {
        this.paths = paths;
    }

    /** Whether ccsd answers on this node. */
    public boolean served() {
        try (var _ = ccsd()) {
            return true;
        } catch (IOException absent) {
            return false;
        }
    }

    private CcsClient ccsd() throws IOException {
        try {
            return CcsClient.connect(paths, "ricci");
        } catch (IOException absent) {
            throw new IOException("ccsd does not answer; start the cluster on this node", absent);
        }
    }

    /** Reads {@code disk}, {@code active} (the file, if ccsd does not run), or a version of the history. */
    public ConfigText read(String which) throws IOException {
        if (which.equals("disk") || which.equals("active") && !served()) {
            if (!Files.exists(paths.clusterConf())) {
                throw ApiException.notFound(paths.clusterConf() + "; create a cluster first");
            }
            return ConfigText.of(ClusterFile.bytes(paths.clusterConf()));
        }
        try (var client = ccsd()) {
            return ConfigText.of(client.version(which).document());
        } catch (RefusedException unknown) {
            throw ApiException.notFound("version " + which);
        }
    }

    /** The root element of the file, if there is a well-formed one. */
    public Optional<Element> root() {
        return ClusterFile.read(paths.clusterConf()).root();
    }

    /** The file, or an empty text if there is no well-formed one. */
    ConfigText storedText() throws IOException {
        return root().isPresent() ? read("disk") : new ConfigText("");
    }

    /** Replaces the file without activating it. */
    public synchronized void write(ConfigText config) throws IOException {
        ApiException.require(config.root().name(), "cluster", "the root element must be <cluster>");
        Files.createDirectories(paths.configFolder());
        ConfigFile.writeWithBackups(paths.clusterConf(), config);
    }

    /** Keeps a configuration that ccsd has replaced among the file's backups. */
    public synchronized void backUp(ConfigText previous) throws IOException {
        ConfigFile.addBackup(paths.clusterConf(), previous.wellFormed().bytes());
    }

    /** Removes the key of a stopped node, and all versions of the file: they hold the fence devices' passwords. */
    public synchronized void purge() throws IOException {
        if (served() || InitScript.of(paths, "cman").running()) {
            throw ApiException.conflict("the cluster runs on this node; leave it first");
        }
        try (var files = Files.walk(Files.createDirectories(paths.historyFolder()))) {
            for (var file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
        Files.deleteIfExists(paths.runFolder().resolve("cluster.conf-joined"));
        Files.deleteIfExists(new KeyFiles(paths.authKey()).change());
        Files.deleteIfExists(paths.authKey());
        BootList.remove(paths);
        ConfigFile.deleteWithBackups(paths.clusterConf());
    }

    public Key key() throws IOException {
        return new Key(Files.exists(paths.authKey())
                ? Base64.getEncoder().encodeToString(Files.readAllBytes(paths.authKey())) : "");
    }

    public static Key newKey() {
        return new Key(Base64.getEncoder().encodeToString(ClusterKey.generate()));
    }

    public synchronized void install(Key key) throws IOException {
        ApiException.require(key.base64(), "([A-Za-z0-9+/]{4}){8,}+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?",
                "the cluster key must be in Base64");
        if (key.equals(key())) {
            return;
        }
        if (served()) {
            throw ApiException.conflict("this node runs with another cluster key; stop it first");
        }
        Files.createDirectories(paths.configFolder());
        AtomicFile.write(paths.authKey(), Base64.getDecoder().decode(key.base64()), 0400);
    }

    public List<Change> history() throws IOException {
        try (var client = ccsd()) {
            return client.history();
        }
    }

    /** Activates a configuration, and returns the warnings of the members. */
    public List<String> activate(Update update) throws IOException {
        String how = update.comment().isBlank() ? "update" : update.comment();
        ApiException.require(update.by() + how, "\\P{Cntrl}{0,300}", "the comment must be one short line");
        try (var client = ccsd()) {
            var done = client.update(new CcsRequest.Update(new ConfigText(update.text()).bytes(), update.by(), how,
                    update.force()));
            return Stream.concat(done.troubles().stream(), done.lacks().stream()).toList();
        } catch (RefusedException refused) {
            throw ApiException.conflict(refused.refused().line());
        }
    }

    /** Asks the members and rgmanager what a valid configuration would do. Nothing changes. */
    public Impact preview(ConfigText next) throws IOException {
        byte[] bytes = next.bytes();
        try (var client = ccsd(); var cman = CmanClient.connect(paths, "ricci")) {
            var now = ClusterConfig.read(client.document().document()).toStart().orRefuse("cluster.conf");
            var effect = new PredictorProcess(paths, PredictorProcess.PATIENT).preview(Plan.update(bytes));
            var change = new ClusterChange(cman.status().present(), now, ClusterConfig.read(bytes).orRefuse("draft"),
                    effect.votes().stream().findFirst());
            var refusals = new ArrayList<String>();
            var notices = new ArrayList<>(change.notices());
            for (var verdict : client.dryRun(bytes).verdicts()) {
                if (!verdict.refusal().isEmpty()) {
                    refusals.add(verdict.node() + ": " + verdict.refusal());
                }
                verdict.lacks().forEach(what -> notices.add(verdict.node() + " has no " + what));
            }
            var services = Impact.of(effect, now);
            notices.addAll(services.notices());
            var dangers = new ArrayList<>(change.dangers());
            dangers.addAll(new PausedNodes(paths, "ricci").dangers(now, change.next()));
            dangers.addAll(new LinkRemoval(paths, "ricci").dangers(now, change.next()));
            return new Impact(refusals, dangers, notices, services.services());
        } catch (RefusedException refused) {
            return new Impact(List.of(refused.refused().line()), List.of(), List.of(), List.of());
        }
    }

    /** A preview, with the names that the active configuration gives the nodes. */
    public Impact describe(Preview preview) throws IOException {
        return Impact.of(preview, ClusterConfig.read(read("active").bytes()).toStart().orRefuse("cluster.conf"));
    }
}
