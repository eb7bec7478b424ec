package org.quorate.cman;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.wire.server.Session;

/** Tells the program that waits for it, which is fenced, of each member that falls silent. */
final class SilenceReports {
    /** Those that nobody has been told of yet. */
    private final SequencedSet<String> untold = new LinkedHashSet<>();
    private Optional<Waiting> waiting = Optional.empty();

    private record Waiting(Session<CmanReply, CmanEvent> session, long request) {}

    synchronized void fell(String node) {
        untold.add(node);
        tell();
    }

    /** Whoever asked before is gone, or does not matter any more. */
    synchronized void asked(Session<CmanReply, CmanEvent> session, long request) {
        waiting = Optional.of(new Waiting(session, request));
        tell();
    }

    synchronized void gone(Session<CmanReply, CmanEvent> session) {
        waiting = waiting.filter(one -> one.session() != session);
    }

    private void tell() {
        if (waiting.isPresent() && !untold.isEmpty()) {
            waiting.get().session().reply(waiting.get().request(), new CmanReply.Quiet(untold.removeFirst()));
            waiting = Optional.empty();
        }
    }
}
