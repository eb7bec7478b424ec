package org.quorate.ccsd.status;

import java.io.IOException;
import java.time.Duration;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wording.Wording;

/** Lets a node whose rgmanager has stopped ask another member's whether a change has settled. Any thread may ask. */
public record ChangeRelay(Paths paths, StatusQueries.Peers peers) {
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** The answer of the node that the query names. */
    public InternalReply forward(InternalRequest.ChangeQuery query) {
        try {
            return peers.ask(query.node(), query, StatusQueries.LONGEST);
        } catch (IOException | RefusedException silent) {
            return unknown(query);
        }
    }

    /** The answer of this node. */
    public InternalReply answer(InternalRequest.ChangeQuery query) {
        try {
            return new InternalReply.ChangeState(new OrderClient(paths, Wording.QUORATE.program())
                    .awaitChange(query.touched(), Duration.ofMillis(query.ageMillis()), WAIT, _ -> { }));
        } catch (IOException | RefusedException silent) {
            return unknown(query);
        }
    }

    private static InternalReply unknown(InternalRequest.ChangeQuery query) {
        return new InternalReply.ChangeState(new RgReply.Ended(ServiceResult.NO_NODE, 0,
                query.node() + " does not answer"));
    }
}
