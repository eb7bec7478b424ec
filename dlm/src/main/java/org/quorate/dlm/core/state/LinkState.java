package org.quorate.dlm.core.state;

/** The result of the latest attempt to connect to another dlmd. */
public enum LinkState {
    CONNECTED("connected"),
    /** TCP is connected, so no firewall is in the way. */
    HANDSHAKING("the port is open, but the handshake is too slow; check the load on both nodes"),
    REFUSED("the connection is refused; check the firewall for dlmd's TCP port"),
    NO_ANSWER("the connection gets no answer; check the firewall for dlmd's TCP port"),
    CLOSED("the connection is closed during the handshake; check that both nodes have the same cluster key");

    private final String text;

    LinkState(String text) {
        this.text = text;
    }

    /** What it means and what to do, for the log. */
    public String text() {
        return text;
    }

    /** Whether the port cannot be reached, so that more time would not help. */
    public boolean isBlocked() {
        return this == REFUSED || this == NO_ANSWER;
    }
}
