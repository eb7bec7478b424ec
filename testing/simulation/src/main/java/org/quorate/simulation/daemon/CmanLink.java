package org.quorate.simulation.daemon;

import java.util.function.Consumer;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;

/** A daemon's connection to the cmand of its node. */
public interface CmanLink {
    /** Asks; the answer is given unless the question is refused or cmand ends. */
    void ask(CmanRequest what, Consumer<CmanReply> answer);

    /** Tells. */
    default void tell(CmanRequest what) {
        ask(what, _ -> { });
    }
}
