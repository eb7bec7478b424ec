package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks for a remote process, on the loopback interface. */
class ProcessCheckTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Test
    void closedUdpPortMeansDeadDespiteOtherListeners() throws Exception {
        try (var ring = new ServerSocket(0, 1, LOOPBACK)) {
            int port;
            try (var socket = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0))) {
                port = socket.getLocalPort();
            }
            assertThat(ProcessCheck.of(LOOPBACK, port, List.of(ring.getLocalPort()), false, LIMIT))
                    .isEqualTo(ProcessCheck.DEAD);
        }
    }

    @Test
    void aProcessThatAnswersNothingButHasItsPortsLives() throws Exception {
        try (var ring = new ServerSocket(0, 1, LOOPBACK);
                var socket = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0))) {
            assertThat(ProcessCheck.of(LOOPBACK, socket.getLocalPort(), List.of(ring.getLocalPort()), false, LIMIT))
                    .isEqualTo(ProcessCheck.ALIVE);
        }
    }

    @Test
    void aRefusedConnectionSaysSomethingOnlyWhereOneWasOpenBefore() throws Exception {
        int closed;
        try (var ring = new ServerSocket(0, 1, LOOPBACK)) {
            closed = ring.getLocalPort();
        }
        try (var socket = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0))) {
            int port = socket.getLocalPort();
            assertThat(ProcessCheck.of(LOOPBACK, port, List.of(closed), false, LIMIT))
                    .isEqualTo(ProcessCheck.UNREACHABLE);
            assertThat(ProcessCheck.of(LOOPBACK, port, List.of(closed), true, LIMIT)).isEqualTo(ProcessCheck.DEAD);
        }
    }
}
