package org.quorate.benchmarks.lock;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** A client of one Redis server: SET NX PX, retried at once until it succeeds, and a script that deletes its key. */
final class RedisLocks implements LockService.Client {
    private static final String UNLOCK =
            "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0";

    private final Socket socket;
    private final BufferedReader replies;
    private final String owner = UUID.randomUUID().toString();
    private final String script;

    RedisLocks(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        call("SCRIPT", "LOAD", UNLOCK);
        script = replies.readLine();
    }

    @Override
    public void withLock(String name, Runnable action) throws IOException {
        while (!call("SET", name, owner, "NX", "PX", "30000").equals("+OK")) {
            Thread.onSpinWait();
        }
        action.run();
        if (!call("EVALSHA", script, "1", name, owner).equals(":1")) {
            throw new IOException("Redis lost the lock " + name);
        }
    }

    private String call(String... words) throws IOException {
        var request = new StringBuilder(160).append('*').append(words.length).append("\r\n");
        for (var word : words) {
            request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
        return replies.readLine();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
