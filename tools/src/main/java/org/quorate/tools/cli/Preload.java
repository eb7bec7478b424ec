package org.quorate.tools.cli;

import org.quorate.wire.Cbor;
import org.quorate.wire.Hello;

/**
 * Initializes classes on a second core while a command opens its socket. A task must enter those classes the same way
 * as the command does later: two threads that initialize classes in different orders can deadlock.
 */
public final class Preload {
    private Preload() {}

    /** Runs a task that has no other effect. */
    public static void start(Runnable task) {
        Thread.ofPlatform().daemon().name("preload").start(task);
    }

    /** Preloads the classes that greet a daemon. */
    public static void wire() {
        start(() -> Cbor.write(Hello.of("preload")));
    }
}
