package org.quorate.tools.service;

import java.io.Closeable;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.system.Paths;

/** Tells a person what a request waits for that is not answered soon, and again when that is something else. */
public final class WaitReporter implements Closeable {
    /** A service that starts at once is started by then. */
    private static final Duration SOON = Duration.ofSeconds(3);
    /** How a hint begins that is for those who do not wait for a request. */
    private static final String TO_BE_ASKED = "clusvcadm ";

    private final CountDownLatch answered = new CountDownLatch(1);

    private WaitReporter() {}

    /** Watches until it is closed. */
    public static WaitReporter watch(Paths paths, ServiceName service, PrintStream err) {
        var waiting = new WaitReporter();
        Thread.ofVirtual().name("still-waiting").start(() -> waiting.tell(paths, service, err));
        return waiting;
    }

    private void tell(Paths paths, ServiceName service, PrintStream err) {
        String said = "";
        try {
            while (!answered.await(SOON.toMillis(), TimeUnit.MILLISECONDS)) {
                String line = words(ExplanationQuery.ask(paths, service));
                if (answered.getCount() > 0 && !line.equals(said)) {
                    err.println("clusvcadm: still waiting: " + line);
                    said = line;
                }
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private static String words(ExplanationQuery explained) {
        return switch (explained) {
            case ExplanationQuery.Unknown(var line) -> line;
            case ExplanationQuery.Why(var why) when !why.ready() ->
                    "the resource managers are still exchanging service states";
            case ExplanationQuery.Why(var why) when why.waitsFor().isEmpty()
                    || why.waitsFor().startsWith(TO_BE_ASKED) ->
                    state(why);
            case ExplanationQuery.Why(var why) -> why.waitsFor();
        };
    }

    private static String state(Explanation why) {
        var record = why.record();
        return record.name() + " is " + record.state().text() + why.nodes().stream()
                .filter(n -> n.id() == record.owner()).map(n -> " on " + n.name()).findFirst().orElse("");
    }

    @Override
    public void close() {
        answered.countDown();
    }
}
