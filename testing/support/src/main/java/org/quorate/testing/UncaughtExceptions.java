package org.quorate.testing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test if a thread that it has started, directly or through others, ends with an exception while it runs.
 * JUnit finds this extension by itself.
 */
public final class UncaughtExceptions implements BeforeEachCallback, AfterTestExecutionCallback {
    /** A thread belongs to the test that has started it, so tests can run side by side. */
    private static final InheritableThreadLocal<Queue<Throwable>> OF_TEST = new InheritableThreadLocal<>();

    /** For JUnit. */
    public UncaughtExceptions() {}

    @Override
    public void beforeEach(ExtensionContext context) {
        OF_TEST.set(new ConcurrentLinkedQueue<>());
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            System.getLogger(thread.getName()).log(System.Logger.Level.ERROR, "uncaught exception", failure);
            if (OF_TEST.get() != null) {
                OF_TEST.get().add(failure);
            }
        });
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        var failure = OF_TEST.get().poll();
        if (failure != null) {
            throw new AssertionError("a thread of this test has ended with an exception", failure);
        }
    }
}
