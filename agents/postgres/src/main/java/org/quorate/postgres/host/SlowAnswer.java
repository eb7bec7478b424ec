package org.quorate.postgres.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The answer to a question that can take longer than a call may. It is worked out once, in a thread of its own. */
public final class SlowAnswer<T> {
    private static final Duration WAIT = Duration.ofMillis(500);

    private final String name;
    private Optional<FutureTask<T>> task = Optional.empty();
    /** The question that the task answers. */
    private Object question = "";

    /** The name is the thread's. */
    public SlowAnswer(String name) {
        this.name = name;
    }

    /** Empty while the work goes on. Another question cancels the last, and a failure is reported once. */
    public Optional<T> to(Object next, Callable<T> work) throws IOException {
        if (task.isEmpty() || !question.equals(next)) {
            forget();
            question = next;
            task = Optional.of(new FutureTask<>(work));
            Thread.ofPlatform().daemon().name(name).start(task.get());
        }
        try {
            return Optional.of(task.get().get(WAIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException failure) {
            forget();
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure.getCause());
        } catch (InterruptedException _) {
            throw new InterruptedIOException("interrupted while waiting for " + name);
        }
    }

    /** The next question is answered anew. */
    public void forget() {
        task.ifPresent(old -> old.cancel(true));
        task = Optional.empty();
    }
}
