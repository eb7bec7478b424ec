package org.quorate.tools.admin.config;

import java.io.IOException;
import java.util.List;
import org.quorate.protocol.ccs.Change;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.wire.RefusedException;

/** The versions of cluster.conf that this node's ccsd keeps. */
record StoredVersions(Paths paths) {
    List<Change> history() throws IOException {
        try (var ccsd = ActiveConfig.connect(paths)) {
            return ccsd.history();
        }
    }

    int before(int version) throws IOException {
        return history().stream().mapToInt(Change::version).filter(one -> one < version).max()
                .orElseThrow(() -> new IOException("this node knows no earlier version"));
    }

    Draft file(int version) throws IOException {
        try (var ccsd = ActiveConfig.connect(paths)) {
            return new Draft(ccsd.version(Integer.toString(version)).document());
        } catch (RefusedException unknown) {
            throw new WrongInput("this node has no version " + version + "; 'quorate config history' lists them");
        }
    }
}
