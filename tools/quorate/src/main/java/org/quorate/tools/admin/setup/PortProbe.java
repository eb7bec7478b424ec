package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.tools.admin.remote.NodeShell;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The node's side of the firewall check. It answers on the cluster's ports and prints {@code ready}. For each node
 * name on standard input, it then prints one line with the ports on which that node's probe does not answer. An
 * empty line ends it.
 */
@Command(name = "probe-ports", hidden = true)
public final class PortProbe implements Callable<Integer> {
    static final String READY = "ready";

    private static final int ATTEMPTS = 3;
    private static final int ATTEMPT_MILLIS = 1000;

    @Option(names = "--listen", paramLabel = "NODE")
    private List<String> ownNames = new ArrayList<>();

    /** Such as {@code 5405/udp}. */
    @Parameters(paramLabel = "PORT", arity = "1..*")
    private List<String> ports;

    @Override
    public Integer call() throws IOException {
        var listeners = new ArrayList<Closeable>();
        try {
            for (String name : ownNames) {
                for (String port : ports) {
                    listeners.add(listen(name, port));
                }
            }
            System.out.println(READY);
            new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().takeWhile(line -> !line.isEmpty())
                    .forEach(peer -> System.out.println(closedPorts(peer)));
            return 0;
        } finally {
            for (var listener : listeners) {
                listener.close();
            }
        }
    }

    private String closedPorts(String peer) {
        return NodeShell.inParallel(ports, port -> answers(peer, port) ? "" : port).stream()
                .filter(port -> !port.isEmpty()).collect(Collectors.joining(" "));
    }

    private static Closeable listen(String node, String port) throws IOException {
        var address = address(node, port);
        try {
            if (port.endsWith("tcp")) {
                // The kernel completes the connections of all peers without an accept.
                return new ServerSocket(address.getPort(), 1024, address.getAddress());
            }
            var socket = new DatagramSocket(address);
            Thread.startVirtualThread(() -> echo(socket));
            return socket;
        } catch (IOException taken) {
            throw new IOException("cannot listen on " + port + " (" + taken.getMessage() + "); stop what uses it");
        }
    }

    private static void echo(DatagramSocket socket) {
        var packet = new DatagramPacket(new byte[1], 1);
        while (!socket.isClosed()) {
            try {
                socket.receive(packet);
                socket.send(packet);
            } catch (IOException unsent) {
                // The peer reports this port as closed.
                continue;
            }
        }
    }

    private static boolean answers(String node, String port) {
        return IntStream.range(0, ATTEMPTS).anyMatch(_ -> attempt(address(node, port), port.endsWith("tcp")));
    }

    private static boolean attempt(InetSocketAddress address, boolean tcp) {
        try (var stream = new Socket(); var datagrams = new DatagramSocket()) {
            if (tcp) {
                stream.connect(address, ATTEMPT_MILLIS);
            } else {
                var packet = new DatagramPacket(new byte[1], 1);
                datagrams.connect(address);
                datagrams.setSoTimeout(ATTEMPT_MILLIS);
                datagrams.send(packet);
                datagrams.receive(packet);
            }
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private static InetSocketAddress address(String node, String port) {
        return new InetSocketAddress(node, Integer.parseInt(port.split("/")[0]));
    }
}
