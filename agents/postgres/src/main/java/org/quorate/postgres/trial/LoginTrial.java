package org.quorate.postgres.trial;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.postgres.host.Failures;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** One connection that is made afresh in the background: at an interval, and when its server has read its files. */
final class LoginTrial {
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final Duration interval;
    private Optional<Thread> running = Optional.empty();
    /** The server's stamp when the last attempt began. */
    private String stamp = "";
    private Moment began = Moment.START;
    /** The failures since the last success. */
    private int failures;
    /** The cause of the last of them. */
    private String why = "";

    LoginTrial(Duration interval) {
        this.interval = interval;
    }

    /** Begins an attempt if one is due. */
    synchronized void tend(String serversStamp, LoginTrials.Login login) {
        var now = Clock.MONOTONIC.now();
        boolean due = !serversStamp.equals(stamp) || !now.isBefore(began.plus(failures > 0 ? AFTER_FAILURE : interval));
        if (due && running.filter(Thread::isAlive).isEmpty()) {
            stamp = serversStamp;
            began = now;
            running = Optional.of(Thread.ofPlatform().daemon().name("login").start(() -> attempt(login)));
        }
    }

    private void attempt(LoginTrials.Login login) {
        try {
            login.make();
            ended("");
        } catch (IOException failure) {
            ended(Failures.describe(failure));
        }
    }

    private synchronized void ended(String failure) {
        failures = failure.isEmpty() ? 0 : failures + 1;
        why = failure;
    }

    /** One failure is forgiven, since a server may be restarting, or its supervisor about to repair the cause. */
    synchronized Optional<String> failure() {
        return Optional.of(why).filter(_ -> failures > 1);
    }
}
