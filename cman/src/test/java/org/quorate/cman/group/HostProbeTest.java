package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.event.ClusterEvent.HostProbed.Answer;

class HostProbeTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);

    @Test
    void tellsAServerThatRunsFromOneThatOnlyListens() throws IOException {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var address = (InetSocketAddress) server.getLocalSocketAddress();
            var answer = CompletableFuture.supplyAsync(() -> HostProbe.of(address, PATIENT));
            try (var accepted = server.accept()) {
                assertThat(accepted.getInputStream().read()).isNegative();
            }

            assertThat(answer.join()).isEqualTo(Answer.CCSD);
            assertThat(HostProbe.of(address, Duration.ofSeconds(1))).isEqualTo(Answer.KERNEL_ONLY);
        }
    }

    @Test
    void aClosedPortRefuses() throws IOException {
        try (var taken = new Socket()) {
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThat(HostProbe.of((InetSocketAddress) taken.getLocalSocketAddress(), PATIENT))
                    .isEqualTo(Answer.REFUSED);
        }
    }
}
