package org.quorate.ccsd;

import java.util.List;
import org.quorate.ccsd.CcsdLoop.Given;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.core.CcsdEvent;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.Session;

/** The handler of requests from other nodes' ccsds, which have proved the cluster key. */
final class PeerRequests implements Handler<CcsPeerRequest, CcsPeerReply, CcsEvent> {
    private final CcsdLoop loop;
    private final LocalRequests programs;

    PeerRequests(CcsdLoop loop, LocalRequests programs) {
        this.loop = loop;
        this.programs = programs;
    }

    @Override
    public void received(Session<CcsPeerReply, CcsEvent> session, long id, CcsPeerRequest request) {
        var speaker = session.client().node();
        switch (request) {
            case CcsPeerRequest.Fetch() -> {
                var now = loop.active();
                var view = loop.view();
                session.reply(id, new CcsPeerReply.Held(view.mayDecide(), now.document().config().version(),
                        now.document().bytes(), now.change(), view.basis().epoch(), view.basis().agreed(),
                        programs.ring()));
            }
            case CcsPeerRequest.Stage stage -> stage(session, id, stage);
            case CcsPeerRequest.StateQuery() -> session.reply(id, new CcsPeerReply.State(programs.state()));
            case CcsPeerRequest.OwnProbesQuery(long limit) -> session.reply(id, loop.status().ownProbes(limit));
            case MemberRequest.MarginsQuery query ->
                    session.reply(id, new MemberReply.MarginsKept(loop.status().margins().own(query)));
            case MemberRequest.ResourcesQuery() -> session.reply(id, loop.status().resources().own());
            // All others are only for the nodes of the active configuration.
            case CcsPeerRequest _ when loop.active().document().config().node(speaker).isEmpty() ->
                    session.refuse(id, new Refused("EPERM", speaker + " is not a node in the active configuration"));
            case CcsPeerRequest.Offer offer -> offer(session, id, offer);
            case CcsPeerRequest.ChangeKey change -> changeKey(session, id, change);
            case MemberRequest.TestFencing() -> session.reply(id, loop.status().testOwnFencing());
            case MemberRequest.TestDraft draft -> session.reply(id, loop.status().testOwnDraft(draft));
            case MemberRequest.ChangeQuery query -> session.reply(id, loop.status().changes().answer(query));
            case MemberRequest.FilesQuery query -> session.reply(id, loop.status().files().own(query));
            case CcsPeerRequest.PutFile order -> putFile(session, id, order);
            case CcsPeerRequest.OwnEventsQuery query -> session.reply(id, loop.events().own(query));
            case CcsPeerRequest.KeepEvents copies -> {
                loop.eventKeeper().keep(speaker, copies);
                session.reply(id, new MemberReply.Events(System.currentTimeMillis(), List.of()));
            }
        }
    }

    private void putFile(Session<CcsPeerReply, CcsEvent> session, long id, CcsPeerRequest.PutFile order) {
        try {
            session.reply(id, loop.status().files().put(session.client().node(), order));
        } catch (RefusedException refused) {
            session.refuse(id, refused.refused());
        }
    }

    private void changeKey(Session<CcsPeerReply, CcsEvent> session, long id, CcsPeerRequest.ChangeKey change) {
        try {
            session.reply(id, new CcsPeerReply.Keys(loop.keyChange().take(change)));
        } catch (RefusedException refused) {
            session.refuse(id, refused.refused());
        }
    }

    private void stage(Session<CcsPeerReply, CcsEvent> session, long id, CcsPeerRequest.Stage stage) {
        var speaker = session.client().node();
        if (loop.active().document().config().node(stage.initiator())
                .filter(node -> node.name().equals(speaker)).isEmpty()) {
            session.refuse(id, new Refused("EPERM",
                    speaker + " is not node " + stage.initiator() + " in the active configuration"));
            return;
        }
        try {
            var given = new Given(Document.of(stage.document(), "cluster.conf"), stage.change());
            var lacks = loop.lacking().of(given.document());
            loop.stage(stage, given, refusal -> refusal.ifPresentOrElse(reason -> session.refuse(id, reason),
                    () -> session.reply(id, new CcsPeerReply.Staged(lacks))));
        } catch (UnusableException faults) {
            session.refuse(id, new Refused("EINVAL", faults.getMessage()));
        }
    }

    private void offer(Session<CcsPeerReply, CcsEvent> session, long id, CcsPeerRequest.Offer offer) {
        var speaker = session.client().node();
        try {
            var document = Document.of(offer.document(), speaker + ":cluster.conf");
            var change = document.change(System.currentTimeMillis(), speaker, "", "taken over from " + speaker);
            loop.offered(new CcsdEvent.Offered(loop.nextTicket(), new NodeName(speaker), document.candidate(),
                    new Basis(offer.epoch(), offer.agreed()), false), new Given(document, change));
            session.reply(id, new CcsPeerReply.Staged());
        } catch (UnusableException faults) {
            session.refuse(id, new Refused("EINVAL", faults.getMessage()));
        }
    }
}
