package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.wire.RefusedException;

/** The objection to a change while a daemon is silent: a service that waits for it would have its node fenced. */
record SilentNodes(List<SilentDaemon> silent) {
    /** Asks cmand. Without one, the change itself says what is missing. */
    static SilentNodes read(Paths paths) {
        try {
            return new SilentNodes(new LocalDaemon<>(paths.socket("cmand"), CmanProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new CmanRequest.SilencesQuery(), ActiveConfig.DAEMON_LIMIT)
                    .map(CmanReply.Silences::all).orElse(List.of()));
        } catch (IOException | RefusedException absent) {
            return new SilentNodes(List.of());
        }
    }

    PlannedChange objectTo(PlannedChange change) {
        return change.changes() && change.settles()
                ? change.with(silent.stream().map(SilentNodes::effectOf).reduce(change.effect(), Effect::and)) : change;
    }

    private static Effect effectOf(SilentDaemon one) {
        String fact = one.daemon().program() + " on " + one.node() + " does not answer, so ";
        return one.endangersNode()
                ? Effect.NONE.risking(Key.SILENT_DAEMON, fact + "a service could stay down, or that node be fenced")
                : Effect.NONE.noting("Note: " + fact + "this may wait, or have to be repeated; " + one.outlook());
    }
}
