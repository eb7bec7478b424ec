package org.quorate.ccsd;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.AgreementFile;
import org.quorate.ccsd.file.AgreementFile.Agreed;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.ccsd.file.EditNote;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.peer.Discovery;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.ccsd.peer.PeerClient.Held;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;
import org.quorate.daemon.ThisNode;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.peer.PeerSockets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first configuration of a starting ccsd: the file, unless it is somebody's unfinished work or an
 * outdated copy, where what the cluster agreed on last counts; without a file, that or the last one of this node's
 * history; where there is none either, a node on the network that has the same cluster key.
 *
 * @param document what was found
 * @param basis    what it rests on
 * @param onDisk   whether the file may stay as it is
 */
record InitialDocument(Document document, Basis basis, boolean onDisk) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);
    private static final int ATTEMPTS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(InitialDocument.class);

    /**
     * Finds one.
     *
     * @throws StartFailure with every fault of the file, or when there is nothing at all
     */
    static InitialDocument find(ConfigStore store, VersionHistory history, Paths paths) throws StartFailure {
        var agreed = agreed(paths);
        if (!Files.exists(store.live())) {
            if (agreed.isPresent()) {
                LOG.warn("{}: no such file; using the last active version, {}", store.live(),
                        agreed.get().document().candidate().version());
                return ofAgreement(agreed.get(), false);
            }
            var kept = ofHistory(store, history);
            return new InitialDocument(kept.isPresent() ? kept.get() : ofNetwork(store, paths), Basis.UNKNOWN, false);
        }
        return agreed.isPresent() ? ofFileOr(agreed.get(), store, history, paths)
                : new InitialDocument(StartupChoice.local(store), Basis.UNKNOWN, true);
    }

    private static Optional<Agreed> agreed(Paths paths) {
        try {
            return new AgreementFile(paths).read();
        } catch (IOException useless) {
            LOG.warn("cannot read the record of the last agreed version: {}", useless.getMessage());
            return Optional.empty();
        }
    }

    private static InitialDocument ofAgreement(Agreed agreed, boolean onDisk) {
        return new InitialDocument(agreed.document(), agreed.basis(), onDisk);
    }

    /** The file counts where it is what was agreed on, or was put there while ccsd did not run. */
    private static InitialDocument ofFileOr(Agreed agreed, ConfigStore store, VersionHistory history, Paths paths)
            throws StartFailure {
        var last = agreed.document().candidate();
        Document live;
        try {
            if (new EditNote(paths).isOf(Files.readAllBytes(store.live()))) {
                LOG.warn("{} was edited but never activated; keeping the file and using the last active version, {};"
                        + " run 'ccs_tool update {}' to activate it", store.live(),
                        last.version(), store.live());
                return ofAgreement(agreed, true);
            }
            live = store.read();
            if (live.candidate().equals(last)) {
                return new InitialDocument(live, agreed.basis(), true);
            }
            if (history.isBefore(live.candidate().digest(), last.digest())) {
                LOG.warn("{} has the outdated version {}; using version {}; run 'ccs_tool rollback {}' to go back",
                        store.live(), live.candidate().version(), last.version(),
                        live.candidate().version());
                return ofAgreement(agreed, false);
            }
            // A file in the history was activated by 0.1.0, which checked less.
            if (!history.has(live)) {
                live.requireNoErrorsBeyond(agreed.document(), store.live().toString());
            }
        } catch (UnusableException faults) {
            LOG.warn("{}; keeping the file and using the last active version, {}",
                    faults.getMessage().lines().findFirst().orElse(""), last.version());
            return ofAgreement(agreed, true);
        } catch (IOException unreadable) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, store.live() + ": cannot read: "
                    + ConfigStore.why(unreadable));
        }
        LOG.info("{} (version {}) was replaced while ccsd was stopped", store.live(), live.candidate().version());
        return new InitialDocument(live, new Basis(agreed.basis().epoch(), false), true);
    }

    private static Optional<Document> ofHistory(ConfigStore store, VersionHistory history) {
        try {
            var last = history.changes().stream().reduce((_, later) -> later);
            var bytes = last.isPresent() ? history.document(last.get().version()) : Optional.<byte[]>empty();
            if (bytes.isEmpty()) {
                return Optional.empty();
            }
            LOG.warn("{}: no such file; restoring the last active version, {}, from the history", store.live(),
                    last.get().version());
            return Optional.of(Document.of(bytes.get(), "version " + last.get().version() + " of the history"));
        } catch (IOException | UnusableException useless) {
            LOG.warn("cannot use the configuration history: {}", useless.getMessage());
            return Optional.empty();
        }
    }

    private static Document ofNetwork(ConfigStore store, Paths paths) throws StartFailure {
        var nothing = store.live() + ": no such file; write one, run 'ccs_tool create NAME' for a new cluster, or, to"
                + " join a running cluster, ";
        if (!Files.exists(paths.authKey())) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION,
                    nothing + "run 'quorate node add' there with this node's name, or copy " + paths.authKey()
                            + " from a member, and ccsd fetches the rest");
        }
        var peers = new PeerClient(PeerSockets.keyed(ThisNode.key(paths)), new Hello(Hello.PROTOCOL, "", "", "ccsd"),
                InetAddress::getByName);
        LOG.info("{}: no such file; asking the network", store.live());
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var held = ask(peers);
            var names = held.stream().map(one -> one.document().config().name()).distinct().sorted().toList();
            if (names.size() > 1) {
                throw new StartFailure(ExitStatus.BAD_CONFIGURATION, store.live() + ": no such file, and there are "
                        + "several clusters with this key: " + String.join(", ", names)
                        + "; copy it from the right one");
            }
            var best = held.stream().max(Comparator.comparing(Held::quorate)
                    .thenComparingInt(one -> one.document().candidate().version()));
            if (best.isPresent()) {
                LOG.info("{} has version {} of cluster {}", best.get().node(),
                        best.get().document().candidate().version(), names.getFirst());
                return best.get().document();
            }
        }
        throw new StartFailure(ExitStatus.BAD_CONFIGURATION, nothing + "check that ccsd runs on a member and that "
                + paths.authKey() + " is the same there: no node with this key answered on the network");
    }

    private static List<Held> ask(PeerClient peers) {
        var held = new ArrayList<Held>();
        try {
            for (var address : Discovery.ask(ANSWER_LIMIT)) {
                try {
                    held.add(peers.fetch(address.getHostAddress()));
                } catch (IOException stranger) {
                    LOG.info("cannot get a cluster.conf from {}: {}", address.getHostAddress(), stranger.getMessage());
                }
            }
        } catch (IOException deaf) {
            LOG.warn("cannot ask the network: {}", deaf.getMessage());
        }
        return held;
    }
}
