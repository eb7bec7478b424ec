package org.quorate.demo.site;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;

/** A process that relays a loopback port of this machine to luci in the site, and ends with the site. */
public final class ConsoleRelay {
    private static final String RELAY = "exec 3<>/dev/tcp/127.0.0.1/8084 4<&0; cat <&4 >&3 & cat <&3; kill $! 2>&-";

    private ConsoleRelay() {}

    /** Starts the process in the background, and returns its port. */
    public static String start(Station luci) throws IOException {
        var java = Site.java(ConsoleRelay.class, luci.asking().toArray(String[]::new));
        String port = run(List.of("setsid"), java.toArray(String[]::new)).inputReader().readLine();
        if (port == null) {
            throw new IOException("cannot open a port of 127.0.0.1 for the console");
        }
        return port;
    }

    /** The arguments are the command that enters luci's station. */
    public static void main(String[] enter) throws IOException {
        run(List.of(enter), "sleep", "infinity").onExit().thenRun(() -> System.exit(0));
        try (var listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            System.out.println(listener.getLocalPort());
            while (true) {
                var browser = listener.accept();
                browser.setTcpNoDelay(true);
                var relay = run(List.of(enter), "bash", "-c", RELAY);
                copy(browser.getInputStream(), relay.getOutputStream());
                copy(relay.getInputStream(), browser.getOutputStream());
            }
        }
    }

    private static Process run(List<String> prefix, String... command) throws IOException {
        return new ProcessBuilder(Stream.concat(prefix.stream(), Stream.of(command)).toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    private static void copy(InputStream from, OutputStream to) {
        Thread.ofPlatform().daemon().start(() -> {
            try (from; to) {
                var buffer = new byte[16 << 10];
                for (int count = from.read(buffer); count > 0; count = from.read(buffer)) {
                    to.write(buffer, 0, count);
                    to.flush();
                }
            } catch (IOException closed) {
                // One side has left. The browser connects again when it needs to.
            }
        });
    }
}
