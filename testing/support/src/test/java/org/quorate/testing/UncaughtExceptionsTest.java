package org.quorate.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class UncaughtExceptionsTest {
    /** The extension is not named here, so this also shows that JUnit has found it. */
    @Test
    void theExceptionOfAThreadFailsItsTest() throws InterruptedException {
        var thrown = new IllegalStateException("thrown on purpose");

        Thread.ofVirtual().start(() -> {
            throw thrown;
        }).join();

        assertThatThrownBy(() -> new UncaughtExceptions().afterTestExecution(null)).cause().isSameAs(thrown);
    }
}
