package org.quorate.dlm.sysfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class PortProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @Test
    void anOpenPortIsFoundWithoutAConnectionForItsListener() throws IOException {
        try (var listener = new ServerSocket(0, 0, LOOPBACK)) {
            assertThat(PortProbe.isOpen(LOOPBACK, LOOPBACK, listener.getLocalPort())).isTrue();

            try (var client = new Socket(LOOPBACK, listener.getLocalPort()); var first = listener.accept()) {
                assertThat(first.getPort()).isEqualTo(client.getLocalPort());
            }
        }
    }

    @Test
    void aPortWithoutAListenerIsNotOpen() throws IOException {
        try (var bound = new Socket()) {
            bound.bind(new InetSocketAddress(LOOPBACK, 0));

            assertThat(PortProbe.isOpen(LOOPBACK, LOOPBACK, bound.getLocalPort())).isFalse();
        }
    }
}
