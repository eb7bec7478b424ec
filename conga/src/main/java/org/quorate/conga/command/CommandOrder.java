package org.quorate.conga.command;

import java.util.Objects;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Tokens;

/**
 * A request to ricci to run or predict a call.
 *
 * @param id    of the task; repeating it returns the task that it started
 * @param by    the console's user, for the history of cluster.conf
 * @param input the cluster.conf to apply; empty for all other calls
 */
public record CommandOrder(String id, QuorateCall call, String by, ConfigText input) {
    public CommandOrder {
        Objects.requireNonNull(call);
        Objects.requireNonNull(input);
        requireUser(by);
    }

    static void requireUser(String by) {
        ApiException.require(by, "\\P{Cntrl}{0,255}", "a user's name has at most 255 printable characters");
    }

    /** A new order without input. */
    public CommandOrder(QuorateCall call, String by) {
        this(call, by, new ConfigText(""));
    }

    /** A new order. */
    public CommandOrder(QuorateCall call, String by, ConfigText input) {
        this(Tokens.random(16), call, by, input);
    }
}
