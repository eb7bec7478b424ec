package org.quorate.postgres.core.fact;

import java.util.Optional;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.proof.Evidence;

/**
 * One observation of an instance.
 *
 * @param view   empty if rgmanager does not answer
 * @param source present only after the primary was asked during the current call
 * @param wal    present only for a primary's check, and when its server has ended
 */
public record Facts(Optional<ClusterView> view, Data data, Server server, Job job, Optional<Source> source,
        Trials trials, Optional<WalFiles> wal, Evidence evidence) {
    /** One without evidence about commits. */
    public Facts(Optional<ClusterView> view, Data data, Server server, Job job, Optional<Source> source, Trials trials,
            Optional<WalFiles> wal) {
        this(view, data, server, job, source, trials, wal, Evidence.NONE);
    }

    /** One without an archive, in which no trial has failed. */
    public Facts(Optional<ClusterView> view, Data data, Server server, Job job, Optional<Source> source) {
        this(view, data, server, job, source, Trials.NONE, Optional.empty());
    }

    /** The contents of the copy. */
    public Inventory inventory() {
        return Inventory.of(data, server);
    }
}
