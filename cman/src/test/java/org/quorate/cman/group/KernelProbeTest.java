package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelProbeTest {
    private final List<Closeable> open = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (var socket : open) {
            socket.close();
        }
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # ports        | answers | because
        stopped        | true    | the kernel accepts for a process that does not run
        closed         | true    | a refusal is an answer
        silent         | false   | nothing comes back
        silent stopped | true    | the second link is enough
        silent silent  | false   | both links are silent
        """)
    void findsWhetherAKernelAnswers(String ports, boolean answers, String because) throws Exception {
        var addresses = new ArrayList<InetSocketAddress>();
        for (String kind : List.of(ports.split(" "))) {
            addresses.add(kind.equals("closed") ? closed() : listening(kind.equals("silent")));
        }
        assertThat(KernelProbe.answers(addresses)).as(because).isEqualTo(answers);
    }

    private InetSocketAddress closed() throws IOException {
        var taken = new Socket();
        open.add(taken);
        taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return (InetSocketAddress) taken.getLocalSocketAddress();
    }

    /** Linux queues one connection more than the backlog, and drops further requests without an answer. */
    private InetSocketAddress listening(boolean full) throws IOException {
        var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        open.add(server);
        for (int i = 0; full && i < 2; i++) {
            open.add(new Socket(server.getInetAddress(), server.getLocalPort()));
        }
        return (InetSocketAddress) server.getLocalSocketAddress();
    }
}
