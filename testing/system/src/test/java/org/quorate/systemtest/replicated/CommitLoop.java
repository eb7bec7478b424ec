package org.quorate.systemtest.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * A PostgreSQL client that inserts the next number into the table {@code t} every 10 ms. For each acknowledged commit
 * it prints the number and {@link System#nanoTime}. The server must trust it. Given several addresses, it tries them
 * in turn until one accepts writes. The benchmark {@code postgres} runs this file too.
 */
final class CommitLoop {
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int CONNECT_MILLIS = 100;
    /** A server whose address has moved away says nothing. */
    private static final int ANSWER_MILLIS = 500;

    private CommitLoop() {}

    public static void main(String[] words) throws InterruptedException {
        int next = 0;
        for (int attempt = 0; !System.out.checkError(); attempt++) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(words[attempt % words.length], 5432), CONNECT_MILLIS);
                socket.setSoTimeout(ANSWER_MILLIS);
                byte[] login = "user\0postgres\0\0".getBytes(UTF_8);
                exchange(socket, ByteBuffer.allocate(8 + login.length).putInt(8 + login.length).putInt(PROTOCOL_3)
                        .put(login));
                while (!System.out.checkError()) {
                    byte[] query = ("insert into t values (" + ++next + ")\0").getBytes(UTF_8);
                    exchange(socket, ByteBuffer.allocate(5 + query.length).put((byte) 'Q').putInt(4 + query.length)
                            .put(query));
                    System.out.println(next + " " + System.nanoTime());
                    Thread.sleep(10);
                }
            } catch (IOException _) {
                Thread.sleep(10);
            }
        }
    }

    /** Sends a message and reads up to ReadyForQuery. A notice is how a commit says that it was not replicated. */
    private static void exchange(Socket socket, ByteBuffer message) throws IOException {
        socket.getOutputStream().write(message.array());
        var in = new DataInputStream(socket.getInputStream());
        byte type;
        do {
            type = in.readByte();
            in.skipNBytes(in.readInt() - 4);
            if (type == 'E' || type == 'N') {
                throw new IOException("refused");
            }
        } while (type != 'Z');
    }
}
