package org.quorate.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.quorate.demo.site.ConsoleRelay;
import org.quorate.demo.site.Site;

/** Runs luci at the site's client, where fencing cannot reach it, and relays a loopback port of this machine to it. */
record DemoConsole(Site site, Path tree) {
    private static final Duration START = Duration.ofMinutes(2);
    /** In the site's own /run, so that it disappears with the site. */
    private static final String ROOT = "/run/console";

    /** Prints the address and the one-time password. The console runs until the site ends. */
    void start(PrintStream out) throws IOException {
        String certificate = atClient("luci_admin", "certificate");
        for (var blade : site.blades()) {
            String fingerprint = blade.run(START, "sh", "-ec", "echo \"$0\" > /tmp/luci; ricci_admin trust /tmp/luci;"
                    + " rm /etc/default/cman; /etc/init.d/ricci start >&2; ricci_admin fingerprint",
                    certificate).text().strip();
            atClient("luci_admin", "connect", "shop", blade.name(),
                    "192.168.100." + (20 + blade.number()), fingerprint);
        }
        atClient("luci");
        out.println("Console: https://127.0.0.1:" + ConsoleRelay.start(site.client()) + "/c/shop");
        out.println(atClient("luci_admin", "init").strip());
        out.println("The certificate is self-signed.");
    }

    private String atClient(String program, String... arguments) {
        var command = Stream.of("env", "QUORATE_ROOT=" + ROOT, tree.resolve("usr/sbin/" + program).toString());
        return site.client().run(START, Stream.concat(command, Stream.of(arguments)).toArray(String[]::new)).text();
    }
}
