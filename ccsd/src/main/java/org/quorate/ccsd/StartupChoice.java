package org.quorate.ccsd;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.core.Candidate;
import org.quorate.ccsd.core.StartupRule;
import org.quorate.ccsd.core.StartupRule.Heard;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.ccsd.file.InForceFiles;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.ccsd.peer.PeerClient.Held;
import org.quorate.config.NodeConfig;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;
import org.quorate.protocol.ccs.Change;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which configuration ccsd starts with: this node's own, unless another node has one that must be followed.
 *
 * @param active what is in force on this node from now on
 * @param basis  what it rests on
 * @param change how it came here
 * @param behind nodes whose own has to give way to it
 */
record StartupChoice(Document active, Basis basis, Change change, List<String> behind) {
    /** Nodes that are off do not answer; the start of a cluster must not wait long for them. */
    private static final Duration SEARCH_LIMIT = Duration.ofMillis(750);

    private static final Logger LOG = LoggerFactory.getLogger(StartupChoice.class);

    /**
     * The file on the disk.
     *
     * @throws StartFailure with every fault of it, when it is of no use
     */
    static Document local(ConfigStore store) throws StartFailure {
        try {
            var document = store.read();
            LOG.info("{} (cluster name = {}, version = {}) found.", store.live(), document.config().name(),
                    document.config().version());
            return document;
        } catch (UnusableException faults) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, faults.getMessage());
        } catch (IOException unreadable) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, store.live() + ": cannot read: "
                    + ConfigStore.why(unreadable));
        }
    }

    /** What an update left behind that was interrupted, also by the end of this node's last ccsd. */
    static Optional<Candidate> interrupted(ConfigStore store) {
        try {
            store.keepInterrupted();
            return store.interrupted().map(Document::candidate);
        } catch (IOException unreadable) {
            LOG.warn("cannot read what an interrupted update left behind: {}", ConfigStore.why(unreadable));
            return Optional.empty();
        }
    }

    /** This node's own, with the entry of the history that belongs to it. */
    static StartupChoice alone(Document local, Basis basis, String node, VersionHistory history) {
        var found = local.change(System.currentTimeMillis(), node, "", "found on the disk when ccsd started");
        try {
            return new StartupChoice(local, basis, history.last(local).orElse(found), List.of());
        } catch (IOException unreadable) {
            LOG.warn("cannot read the configuration history: {}", ConfigStore.why(unreadable));
            return new StartupChoice(local, basis, found, List.of());
        }
    }

    /** Asks the other nodes, and takes over what must be followed. */
    StartupChoice search(List<NodeConfig> others, PeerClient peers, ConfigStore store, VersionHistory history,
            Paths paths)
            throws StartFailure {
        var round = Round.ask(active, basis, others, peers, history);
        var follow = round.toFollow();
        return follow.isPresent() ? follow(follow.get(), store, paths)
                : new StartupChoice(active, basis, change, round.behind());
    }

    /** What the other nodes have, beside this node's own. */
    record Round(Document mine, Basis basis, List<Held> held, List<Heard> heard) {
        static Round ask(Document mine, Basis basis, List<NodeConfig> others, PeerClient peers,
                VersionHistory history) {
            var held = StartupChoice.ask(mine, others, peers);
            return new Round(mine, basis, held, held.stream().map(other -> new Heard(new NodeName(other.node()),
                    other.quorate(), other.document().candidate(), other.basis(),
                    wasHere(other.document(), history))).toList());
        }

        private static boolean wasHere(Document document, VersionHistory history) {
            try {
                return history.has(document);
            } catch (IOException unreadable) {
                LOG.warn("cannot read the configuration history: {}", ConfigStore.why(unreadable));
                return false;
            }
        }

        /** What must be followed by a node that is in no cluster. */
        Optional<Held> toFollow() {
            return StartupRule.toFollow(mine.candidate(), basis, heard).map(chosen -> held.get(heard.indexOf(chosen)));
        }

        /** Nodes whose own has to give way. */
        List<String> behind() {
            return StartupRule.behind(mine.candidate(), basis, heard).stream().map(NodeName::name).toList();
        }
    }

    private static List<Held> ask(Document active, List<NodeConfig> others, PeerClient peers) {
        var held = peers.search(others, SEARCH_LIMIT, active).stream()
                .filter(other -> other.document().config().name().equals(active.config().name()))
                .toList();
        held.stream().filter(other -> other.document().candidate().version() == active.candidate().version()
                && !other.document().candidate().equals(active.candidate())).forEach(other ->
                LOG.warn("conflict: version {} of {} is {}, that of this node is {}; compare with 'ccs_tool diff'",
                        active.candidate().version(), other.node(), other.document().candidate().checksum(),
                        active.candidate().checksum()));
        return held;
    }

    private StartupChoice follow(Held chosen, ConfigStore store, Paths paths) throws StartFailure {
        var theirs = chosen.document().candidate();
        LOG.info("{} has version {} ({}){}, this node has {}: adopting the other node's",
                chosen.node(), theirs.version(),
                theirs.checksum(), chosen.quorate() ? " in a quorate cluster" : "", active.candidate().version());
        try (var files = new InForceFiles(paths, store, active)) {
            if (active.candidate().version() >= theirs.version()) {
                LOG.warn("version {} ({}) of this node is not in force anywhere; kept as {}",
                        active.candidate().version(), active.candidate().checksum(), store.setAside(active));
            }
            files.activate(chosen.document(), chosen.basis());
            return new StartupChoice(chosen.document(), chosen.basis(), chosen.takenOver(), List.of());
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, store.live() + ": cannot write: " + ConfigStore.why(failed));
        }
    }
}
