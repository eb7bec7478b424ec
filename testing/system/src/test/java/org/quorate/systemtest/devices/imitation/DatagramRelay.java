package org.quorate.systemtest.devices.imitation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies a device's logins to a real UDP server, which cannot be slowed down or limited itself.
 *
 * <p>Each run of a client has a port of its own, and counts as a login: its first answer is late. A host holds a login
 * until it has been silent for a second, and the datagrams of hosts that get none are dropped. The servers read their
 * password only at start, so there is one for each password, and the relay passes to the valid one.
 */
final class DatagramRelay {
    private static final Duration SILENCE = Duration.ofSeconds(1);

    private final Device device;
    private final DatagramSocket outside;
    private final Map<String, SocketAddress> serverByPassword = new HashMap<>();
    private final Map<SocketAddress, Client> clients = new ConcurrentHashMap<>();

    /** A real server that is not running yet. */
    interface Server {
        /** Writes its files into an empty folder, and returns the command that runs it there. */
        List<String> prepare(Path folder, InetSocketAddress address, String password) throws IOException;
    }

    private DatagramRelay(Device device, int port) throws IOException {
        this.device = device;
        outside = new DatagramSocket(new InetSocketAddress(device.address(), port));
    }

    static void start(Device device, int port, Path folder, Server server) throws IOException {
        var relay = new DatagramRelay(device, port);
        for (String password : List.of(Device.PASSWORD, Device.OTHER_PASSWORD)) {
            var address = new InetSocketAddress(device.address().replaceFirst("\\d+", "127"),
                    10_000 + relay.serverByPassword.size());
            Path home = Files.createDirectory(folder.resolve("server-" + address.getPort()));
            new ProcessBuilder(server.prepare(home, address, password)).directory(home.toFile())
                    .redirectErrorStream(true).redirectOutput(home.resolve("log").toFile()).start();
            relay.serverByPassword.put(password, address);
        }
        Thread.startVirtualThread(relay::receive);
    }

    private void receive() {
        try {
            while (true) {
                DatagramPacket packet = next(outside);
                if (device.admit(packet.getAddress(), SILENCE)) {
                    Client known = clients.get(packet.getSocketAddress());
                    if (known == null) {
                        var client = new Client(packet);
                        clients.put(client.address, client);
                        Thread.startVirtualThread(client::serve);
                    } else {
                        known.pass(packet);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DatagramPacket next(DatagramSocket socket) throws IOException {
        var packet = new DatagramPacket(new byte[2048], 2048);
        socket.receive(packet);
        return packet;
    }

    /** One run of a client. */
    private final class Client {
        private final SocketAddress address;
        private final SocketAddress server = serverByPassword.get(device.password());
        private final DatagramSocket inside = new DatagramSocket();
        /** The latest repetition of the first request while the login lasts; null afterwards. */
        private DatagramPacket held;

        Client(DatagramPacket first) throws IOException {
            address = first.getSocketAddress();
            held = first;
            inside.setSoTimeout((int) Device.IDLE_LIMIT.toMillis());
        }

        synchronized void pass(DatagramPacket packet) throws IOException {
            if (held != null) {
                held = packet;
            } else if (!inside.isClosed()) {
                inside.send(new DatagramPacket(packet.getData(), packet.getLength(), server));
            }
        }

        void serve() {
            try {
                device.delayLogin();
                release();
                while (true) {
                    DatagramPacket answer = next(inside);
                    outside.send(new DatagramPacket(answer.getData(), answer.getLength(), address));
                }
            } catch (SocketTimeoutException idle) {
                end();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private synchronized void release() throws IOException {
            DatagramPacket first = held;
            held = null;
            pass(first);
        }

        private synchronized void end() {
            clients.remove(address);
            inside.close();
        }
    }
}
