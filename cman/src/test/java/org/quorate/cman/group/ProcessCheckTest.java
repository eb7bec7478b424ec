package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Loopback;

/** Checks for a remote process, on the loopback interface. */
class ProcessCheckTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int UDP = Loopback.PORT;
    private static final int RING = Loopback.PORT + 1;

    private final InetAddress host = Loopback.claim().address(1);

    private ProcessCheck check(boolean wasOpen) {
        return ProcessCheck.of(host, UDP, List.of(RING), wasOpen, LIMIT);
    }

    @Test
    void closedUdpPortMeansDeadDespiteOtherListeners() throws Exception {
        try (var _ = new ServerSocket(RING, 1, host)) {
            assertThat(check(false)).isEqualTo(ProcessCheck.DEAD);
        }
    }

    @Test
    void aProcessThatAnswersNothingButHasItsPortsLives() throws Exception {
        try (var _ = new ServerSocket(RING, 1, host); var _ = new DatagramSocket(UDP, host)) {
            assertThat(check(false)).isEqualTo(ProcessCheck.ALIVE);
        }
    }

    @Test
    void aRefusedConnectionSaysSomethingOnlyWhereOneWasOpenBefore() throws Exception {
        try (var _ = new DatagramSocket(UDP, host)) {
            assertThat(check(false)).isEqualTo(ProcessCheck.UNREACHABLE);
            assertThat(check(true)).isEqualTo(ProcessCheck.DEAD);
        }
    }
}
