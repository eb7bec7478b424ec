package org.quorate.cman.group;

import java.io.Closeable;
import java.util.List;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.link.LinkStatus;

/** The transport for messages to the other cmands. */
public interface GroupTransport extends Closeable {
    /** How this peer is called. */
    Peer self();

    /** Sends to all peers of the present view, this one included. */
    void multicast(CmanMessage message);

    /** Sends to one peer. */
    void sendTo(Peer peer, CmanMessage message);

    /** A member is known to have no power: it fails at once. */
    void isOff(String node);

    /** For how long a member has not been heard; 0 if that is unknown. */
    long silentMillis(String node);

    /** Goes on in a view of this peer alone, and returns at once. A merge that is under way may prevent it. */
    void leaveView();

    /** The addresses that recently sent messages with a different cluster key. */
    List<String> keyMismatches();

    /** The state of the links to the members. */
    LinkStatus links();

    /** Leaves: the others see it at once, without having to find out. */
    @Override
    void close();
}
