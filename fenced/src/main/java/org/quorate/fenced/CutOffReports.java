package org.quorate.fenced;

import java.io.IOException;
import java.time.Duration;
import org.quorate.fenced.core.state.FenceEffect.ReportCutOff;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells cmand of each storage fencing. The method is not run again, so a report is repeated until it has arrived. */
final class CutOffReports implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CutOffReports.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final LocalDaemon<CmanReply> cmand;
    private volatile boolean closed;

    CutOffReports(Paths paths) {
        cmand = new LocalDaemon<>(paths.socket("cmand"), CmanProtocol.LOCAL, "fenced");
    }

    /** Does not block. A late report only delays the failover. */
    void send(ReportCutOff cut) {
        Thread.ofVirtual().name("report-cut-off").start(() -> {
            try {
                for (boolean first = true; !closed && !arrives(cut, first); first = false) {
                    Thread.sleep(RETRY);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private boolean arrives(ReportCutOff cut, boolean first) {
        String why = "it gives no answer; if it has been upgraded, restart it";
        try {
            if (cmand.ask(new CmanRequest.ReportCutOff(cut.node(), cut.through())).isPresent()) {
                return true;
            }
        } catch (IOException | RefusedException failed) {
            why = failed.getMessage();
        }
        if (first) {
            LOG.warn("cannot tell cmand yet that {} is cut off: {}", cut.victim(), why);
        }
        return false;
    }

    @Override
    public void close() {
        closed = true;
    }
}
