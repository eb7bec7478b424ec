package org.quorate.ccsd.file;

import java.io.Closeable;
import java.io.IOException;
import org.quorate.ccsd.core.Basis;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The active configuration on disk: in cluster.conf, where a person may be editing it, and with its agreement in a
 * record that only ccsd writes. The record goes first: a node that loses its power in between finds the later one
 * there.
 */
public final class InForceFiles implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(InForceFiles.class);

    private final ConfigStore store;
    private final AgreementFile agreement;
    private final EditNote edits;
    private Document inForce;

    /** With that in force, which may differ from what stands in cluster.conf. */
    public InForceFiles(Paths paths, ConfigStore store, Document inForce) {
        this.store = store;
        this.agreement = new AgreementFile(paths);
        this.edits = new EditNote(paths);
        this.inForce = inForce;
        edits.expect(digest(inForce));
    }

    /** Notes from now on when somebody edits cluster.conf. */
    public void watch() {
        edits.watching();
    }

    private static String digest(Document document) {
        return document.candidate().digest();
    }

    private interface Writing {
        void run() throws IOException;
    }

    /** A disk that does not take the record must not keep the cluster from an update. */
    private static void tryTo(Writing writing) {
        try {
            writing.run();
        } catch (IOException failed) {
            LOG.warn("cannot record what the cluster agreed on: {}", ConfigStore.why(failed));
        }
    }

    /**
     * Puts the next configuration beside the one in force.
     *
     * @param since see {@link Basis#epoch}
     */
    public void stage(Document next, long since) throws IOException {
        store.stage(next);
        tryTo(() -> agreement.prepare(next, since));
    }

    /** What was staged is in force; it is so even where this fails. */
    public void activateStaged(Document next, long since) throws IOException {
        replace(next, new Basis(since, true), () -> store.activateStaged(next));
    }

    /** This is in force; it is so even where this fails. */
    public void activate(Document next, Basis basis) throws IOException {
        replace(next, basis, () -> store.activate(next));
    }

    private void replace(Document next, Basis basis, Writing writing) throws IOException {
        edits.expect(digest(inForce), digest(next));
        keepEdited(next);
        if (basis.agreed()) {
            tryTo(() -> agreement.confirm(next, basis.epoch()));
        }
        inForce = next;
        try {
            writing.run();
        } finally {
            edits.expect(digest(next));
            edits.look();
        }
    }

    /** Somebody works on the file in the place that the cluster's takes now. */
    private void keepEdited(Document next) {
        try {
            store.keepEdited(inForce, next).ifPresent(kept -> LOG.warn("{} was edited but never activated; saved as {}",
                    store.live(), kept));
        } catch (IOException failed) {
            LOG.warn("cannot back up {}, so any local edits are lost: {}", store.live(), ConfigStore.why(failed));
        }
    }

    /** All members have what is in force here. */
    public void agreed(long since) {
        tryTo(() -> agreement.record(inForce, since));
    }

    @Override
    public void close() throws IOException {
        edits.close();
    }
}
