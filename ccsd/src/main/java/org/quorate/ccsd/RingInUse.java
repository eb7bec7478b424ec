package org.quorate.ccsd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.ccsd.peer.PeerClient.Held;
import org.quorate.change.RingSettings;
import org.quorate.config.NodeConfig;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration by which the members hear each other: the one in force when their cluster was started. Another port
 * or multicast address that has come into force since is not in use before all have been stopped, and a node that came
 * back with it would be alone, quorate perhaps, and would fence the others.
 */
final class RingInUse {
    private static final Logger LOG = LoggerFactory.getLogger(RingInUse.class);
    private static final int MODE = 0640;

    /** Gone after a reboot, as cmand is. */
    private final Path file;
    /** What this node's cmand joined with last. */
    private Optional<Document> joinedWith = Optional.empty();
    /** What the others were found to use; empty where it is what is in force, or where there is no cluster. */
    private Optional<Document> ofMembers = Optional.empty();

    RingInUse(Paths paths) {
        file = paths.runFolder().resolve("cluster.conf-joined");
        try {
            joinedWith = Files.exists(file) ? Optional.of(Document.of(Files.readAllBytes(file), file.toString()))
                    : Optional.empty();
        } catch (IOException | UnusableException useless) {
            LOG.warn("cannot read the configuration that cmand joined with: {}", useless.getMessage());
        }
    }

    /** Takes what the others have said; those of a quorate cluster come first. */
    synchronized void found(List<Held> others) {
        ofMembers = others.stream().sorted(Comparator.comparing(Held::quorate).reversed())
                .flatMap(other -> other.ring().stream()).findFirst();
    }

    /**
     * What cmand is to join with.
     *
     * @throws RefusedException when this node cannot join before all have been stopped
     */
    synchronized Document toJoin(Document inForce, String node) throws RefusedException {
        var with = ofMembers.filter(ring -> !RingSettings.differences(ring.config(), inForce.config()).isEmpty());
        if (with.isPresent()) {
            var ring = with.get().config();
            var changed = String.join(", ", RingSettings.differences(ring, inForce.config()));
            if (!ring.node(node).map(NodeConfig::id).equals(inForce.config().node(node).map(NodeConfig::id))) {
                throw new RefusedException(new Refused("EAGAIN", "the members still use the settings of version "
                        + ring.version() + " (" + changed + "), which does not have this node",
                        "stop cman on all nodes at the same time, then start it"));
            }
            LOG.warn("the members still use the settings of version {} ({}), and so does this node until all have been "
                    + "stopped at the same time", ring.version(), changed);
        }
        var document = with.orElse(inForce);
        joinedWith = Optional.of(document);
        try {
            Files.createDirectories(file.getParent());
            AtomicFile.write(file, document.bytes(), MODE);
        } catch (IOException failed) {
            LOG.warn("cannot write {}", ConfigStore.why(failed));
        }
        return document;
    }

    /** All bytes of what this node's cmand joined with, where nodes would not hear each other by what is in force. */
    synchronized byte[] other(Document inForce) {
        return joinedWith.filter(ring -> !RingSettings.differences(ring.config(), inForce.config()).isEmpty())
                .map(Document::bytes).orElse(new byte[0]);
    }
}
