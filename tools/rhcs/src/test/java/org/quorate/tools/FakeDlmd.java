package org.quorate.tools;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** A dlmd with these lockspaces and locks; the locks of others come only when they are asked for. */
record FakeDlmd(List<DlmReply.Lockspace> spaces, List<DlmReply.LockLine> own, List<DlmReply.LockLine> others)
        implements FrameServer.Handler<DlmRequest, DlmReply, DlmEvent> {
    Closeable open(Paths paths) throws IOException {
        return FrameServer.open(LocalAcceptor.at(paths.socket("dlmd")), DlmProtocol.LOCAL, Hello.of("dlmd"), this);
    }

    @Override
    public void received(Session<DlmReply, DlmEvent> session, long id, DlmRequest request) {
        switch (request) {
            case DlmRequest.LockspacesQuery() -> session.reply(id, new DlmReply.Lockspaces(spaces));
            case DlmRequest.LocksQuery(var _, var mastered) -> {
                var all = new ArrayList<>(own);
                all.addAll(mastered ? others : List.of());
                session.reply(id, new DlmReply.Locks(all));
            }
            default -> throw new AssertionError(request);
        }
    }
}
