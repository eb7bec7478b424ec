package org.quorate.arbiter;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.Refusal;

/** The commands that change and show which clusters are enrolled. They need no running server. */
record Enrolment(StoreFolder folder, PrintStream out) {
    /** A store that was written within this time counts as in use. */
    private static final Duration RECENT = Duration.ofSeconds(30);

    void add(String cluster) throws IOException {
        print(folder.add(cluster, Limits.STANDARD.clusters()));
    }

    void printKey(String cluster) throws IOException {
        try (var file = folder.open(cluster, false)) {
            print(file.key());
        }
    }

    private void print(ArbiterKey key) throws IOException {
        out.println(key.line());
        if (out.checkError()) {
            throw new IOException("cannot write the key to standard output; 'quorate-arbiter key " + key.cluster()
                    + "' prints it again");
        }
    }

    void list() throws IOException {
        for (String cluster : folder.clusters()) {
            out.println(cluster + ": " + state(cluster));
        }
    }

    private String state(String cluster) {
        try {
            var nodes = writers(cluster);
            return nodes.isEmpty() ? "never used" : "nodes " + String.join(" ", nodes) + ", last write "
                    + folder.lastWrite(cluster).truncatedTo(ChronoUnit.SECONDS);
        } catch (IOException unusable) {
            return "not served: " + StoreFolder.describe(unusable);
        }
    }

    void remove(String cluster, boolean force) throws IOException {
        if (!force && isInUse(cluster)) {
            throw new IOException("cluster " + cluster + " has used the arbiter in the last " + RECENT.toSeconds()
                    + " s and may need its vote; remove quorumd from its cluster.conf and wait, or add -f");
        }
        folder.remove(cluster);
    }

    private boolean isInUse(String cluster) throws IOException {
        try {
            return !writers(cluster).isEmpty() && folder.lastWrite(cluster).plus(RECENT).isAfter(Instant.now());
        } catch (Refusal notServed) {
            return false;
        }
    }

    /** The ids of the nodes that have ever written. */
    private List<String> writers(String cluster) throws IOException {
        try (var file = folder.open(cluster, false)) {
            file.key();
            var nodes = new ArrayList<String>();
            for (int node = 1; node <= Messages.NODES; node++) {
                if (file.newest(node).writes() > 0) {
                    nodes.add(Integer.toString(node));
                }
            }
            return nodes;
        }
    }
}
