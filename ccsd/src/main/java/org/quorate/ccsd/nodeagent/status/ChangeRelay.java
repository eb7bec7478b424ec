package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.time.Duration;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wording.Wording;

/** Lets a node whose rgmanager has stopped ask another member's whether a change has settled. Any thread may ask. */
public record ChangeRelay(Paths paths, Peers peers) {
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** The answer of the node that the query names. */
    public MemberReply.ChangeState forward(MemberRequest.ChangeQuery query) {
        try {
            return peers.ask(query.node(), query, StatusQueries.LONGEST);
        } catch (IOException | RefusedException silent) {
            return unknown(query);
        }
    }

    /** The answer of this node. */
    public MemberReply.ChangeState answer(MemberRequest.ChangeQuery query) {
        try {
            return new MemberReply.ChangeState(new OrderClient(paths, Wording.QUORATE.program())
                    .awaitChange(query.touched(), Duration.ofMillis(query.ageMillis()), WAIT, _ -> { }));
        } catch (IOException silent) {
            return unknown(query);
        }
    }

    private static MemberReply.ChangeState unknown(MemberRequest.ChangeQuery query) {
        return new MemberReply.ChangeState(new RgReply.Ended(ServiceResult.NO_NODE, 0,
                query.node() + " does not answer"));
    }
}
