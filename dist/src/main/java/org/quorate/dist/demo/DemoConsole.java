package org.quorate.dist.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.quorate.dist.site.Site;

/** Runs luci at the site's client, where fencing cannot reach it, and relays a loopback port of this machine to it. */
record DemoConsole(Site site, Path tree) {
    private static final Duration START = Duration.ofMinutes(2);
    /** In the site's own /run, so that it disappears with the site. */
    private static final String ROOT = "/run/console";
    private static final String RELAY = "exec 3<>/dev/tcp/127.0.0.1/8084 4<&0; cat <&4 >&3 & cat <&3; kill $! 2>&-";

    /** Returns when the site has ended. */
    void serve(PrintStream out) throws IOException {
        String certificate = atClient("luci_admin", "certificate");
        for (var blade : site.blades()) {
            String fingerprint = blade.run(START, "sh", "-ec", "echo \"$0\" > /tmp/luci; ricci_admin trust /tmp/luci;"
                    + " /etc/init.d/ricci start >&2; ricci_admin fingerprint", certificate).text().strip();
            atClient("luci_admin", "connect", "AMHA", "amcluster" + blade.number(),
                    "192.168.100." + (20 + blade.number()), fingerprint);
        }
        atClient("luci");
        try (var listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            out.println("Console: https://127.0.0.1:" + listener.getLocalPort() + "/c/AMHA");
            out.println(atClient("luci_admin", "init").strip());
            out.println("The certificate is self-signed. Ctrl-C or ./quorate down ends the site.");
            Thread.startVirtualThread(() -> accept(listener));
            site.client().start("sleep", "infinity").onExit().join();
        }
    }

    private String atClient(String program, String... arguments) {
        var command = Stream.of("env", "QUORATE_ROOT=" + ROOT, tree.resolve("usr/sbin/" + program).toString());
        return site.client().run(START, Stream.concat(command, Stream.of(arguments)).toArray(String[]::new)).text();
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                var browser = listener.accept();
                var relay = site.client().start("bash", "-c", RELAY);
                copy(browser.getInputStream(), relay.getOutputStream());
                copy(relay.getInputStream(), browser.getOutputStream());
            }
        } catch (IOException failed) {
            if (!listener.isClosed()) {
                System.err.println("quorate: the console is no longer relayed: " + failed.getMessage());
            }
        }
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
