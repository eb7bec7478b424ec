package org.quorate.ccsd.nodeagent;

import java.io.IOException;
import java.time.Duration;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.wire.Asks;
import org.quorate.wire.RefusedException;

/** The ccsds of the other nodes. */
public interface Peers {
    /** Sends one request. */
    <A extends CcsPeerReply> A ask(String node, Asks<A> request, Duration limit) throws IOException, RefusedException;
}
