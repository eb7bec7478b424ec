package org.quorate.cman;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Ordered output to local clients, some of which waits for other work to finish. One thread uses it. */
final class DeferredOutput {
    /** A number for each thing that is waited for; grows. */
    private long lastTicket;
    /** The first that is still waited for is after this one. */
    private long released;
    /** In the order given. */
    private final Deque<Later> waiting = new ArrayDeque<>();

    private record Later(long ticket, Runnable what) {}

    /** Holds back all that comes from now on, until the ticket is released. */
    long hold() {
        return ++lastTicket;
    }

    /** Does it now, or when all that is waited for is done. */
    void then(Runnable what) {
        if (released >= lastTicket) {
            what.run();
        } else {
            waiting.add(new Later(lastTicket, what));
        }
    }

    /** Like {@link #then}, for each current receiver. One that subscribes later gets the state when it subscribes. */
    <R> void thenForEach(Collection<R> receivers, Consumer<R> what) {
        var present = List.copyOf(receivers);
        then(() -> present.forEach(what));
    }

    /** What was waited for with this ticket, and any before it, is done. */
    void release(long ticket) {
        released = Math.max(released, ticket);
        while (!waiting.isEmpty() && waiting.peek().ticket() <= released) {
            waiting.remove().what().run();
        }
    }
}
