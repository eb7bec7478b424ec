package org.quorate.systemtest.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * Logs in to each of the servers in turn, and prints a line if two were primaries at one moment: that is, if one is
 * seen as a primary over a single connection both before and after another. The servers must trust it.
 */
final class PrimaryWatch {
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int LIMIT_MILLIS = 500;

    private PrimaryWatch() {}

    public static void main(String[] hosts) throws InterruptedException {
        while (!System.out.checkError()) {
            for (String host : hosts) {
                try (var socket = logIn(host)) {
                    if (isPrimary(socket)) {
                        var others = Stream.of(hosts).filter(other -> !other.equals(host))
                                .filter(PrimaryWatch::isPrimary).toList();
                        System.out.println(isPrimary(socket) && !others.isEmpty() ? "two " + host + others : "one");
                    }
                } catch (IOException _) {
                    continue;
                }
            }
            Thread.sleep(250);
        }
    }

    private static boolean isPrimary(String host) {
        try (var socket = logIn(host)) {
            return isPrimary(socket);
        } catch (IOException _) {
            return false;
        }
    }

    private static Socket logIn(String host) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, 5432), LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            byte[] login = "user\0postgres\0\0".getBytes(UTF_8);
            exchange(socket, ByteBuffer.allocate(8 + login.length).putInt(8 + login.length).putInt(PROTOCOL_3)
                    .put(login));
            return socket;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    private static boolean isPrimary(Socket socket) throws IOException {
        byte[] query = "select where not pg_is_in_recovery()\0".getBytes(UTF_8);
        return exchange(socket, ByteBuffer.allocate(5 + query.length).put((byte) 'Q').putInt(4 + query.length)
                .put(query));
    }

    /** Sends a message, reads up to ReadyForQuery, and returns whether a row came. */
    private static boolean exchange(Socket socket, ByteBuffer message) throws IOException {
        socket.getOutputStream().write(message.array());
        var in = new DataInputStream(socket.getInputStream());
        boolean row = false;
        for (byte type = 0; type != 'Z'; in.skipNBytes(in.readInt() - 4)) {
            type = in.readByte();
            row |= type == 'D';
        }
        return row;
    }
}
