package org.quorate.systemtest.replicated;

import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

/** The DBA of {@link PostgresStormTest} who puts old copies back without telling the cluster. */
record SnapshotDba(Nodes nodes) {
    private static final String SAVED = "/var/lib/postgresql/snapshot";

    /** Copies the data of a node while the service is stopped, and puts it back after further commits. */
    void rollBack(int node) {
        whileStopped(node, "cp -a " + DATA + " " + SAVED);
        sql(nodes, nodes.awaitReplicas(SYNCHRONOUS), "insert into t select 0 from generate_series(1, 50000);"
                + " delete from t where i = 0");
        whileStopped(node, "rm -r " + DATA + " && mv " + SAVED + " " + DATA);
    }

    /** A replica repairs itself, but the last primary's copy waits for this order. */
    void cloneKeptCopy(int node) {
        nodes.await("the verdict on the old copy",
                () -> Nodes.shows(nodes.clustat(), node, "replica(" + SYNCHRONOUS + "|.*replaces this copy)"));
        if (Nodes.shows(nodes.clustat(), node, "replica.*replaces this copy")) {
            nodes.sh(node, "quorate postgres clone db node" + node + " --force --no-wait");
        }
    }

    private void whileStopped(int node, String script) {
        nodes.sh(1, "clusvcadm -d db");
        nodes.sh(node, script);
        nodes.sh(1, "clusvcadm -e db");
    }
}
