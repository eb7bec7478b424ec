package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Role;
import org.quorate.protocol.kernel.KernelStatus.Wait;

class EmergencyTimerTest {
    private final AtomicInteger looks = new AtomicInteger();
    private final AtomicBoolean late = new AtomicBoolean();
    private final long since = System.nanoTime();
    private volatile Wait waits;

    private void begin(Wait first) {
        waits = first;
        new EmergencyTimer(new Freezes(() -> {
            looks.incrementAndGet();
            return Optional.of(new KernelStatus("",
                    List.of(new KernelStatus.Lockspace("files", Role.MEMBER, List.of(), waits, List.of(), since))));
        })).after(Duration.ofMillis(10), () -> late.set(true));
    }

    @Test
    void passesWithoutQuorum() {
        begin(Wait.QUORUM);

        await().untilTrue(late);
    }

    @Test
    void standsStillUntilAFencingHasEnded() {
        begin(Wait.FENCING);
        await().until(() -> looks.get() > 20);
        assertThat(late).isFalse();

        waits = Wait.NONE;

        await().untilTrue(late);
    }
}
