package org.quorate.wire;

/** A reply that can stand in place of the one that was asked for, and then says why that is missing. */
public interface Declining {
    /** The reason. */
    Refused refusal();
}
