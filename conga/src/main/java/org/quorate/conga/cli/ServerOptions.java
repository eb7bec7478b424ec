package org.quorate.conga.cli;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.quorate.config.logging.LogPriority;
import org.quorate.config.logging.LogSettings;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.StartFailure;
import org.quorate.system.Paths;
import picocli.CommandLine.Option;

/** The options that ricci and luci share, and their start as a daemon. */
public final class ServerOptions {
    @Option(names = "-b", paramLabel = "address", description = "Listen on this address only.")
    private String host = "0.0.0.0";

    @Option(names = "-p", paramLabel = "port", converter = PortNumber.class,
            description = "Listen on this port (${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "-f", description = "Stay in the foreground, and log on standard error too.")
    private boolean foreground;

    @Option(names = "-D", description = "The same, with debug messages.")
    private boolean debug;

    /** Starts a server. */
    @FunctionalInterface
    public interface Starter {
        Closeable start(Paths paths, InetSocketAddress address) throws IOException;
    }

    public ServerOptions(int usualPort) {
        port = usualPort;
    }

    /** Runs the daemon until it is stopped. Its log, and so each audit entry, also goes to syslog. */
    public void serve(String name, Starter starter) {
        var flags = debug ? new String[] {"-D"} : foreground ? new String[] {"-f"} : new String[0];
        Daemon.main(name, flags, "", context -> {
            Logs.use(new LogSettings(true, true, "daemon", LogPriority.INFO, LogPriority.DEBUG,
                    "/var/log/cluster/" + name + ".log", false));
            new LogLevel(debug).apply();
            var address = new InetSocketAddress(host, port);
            if (address.isUnresolved()) {
                throw DaemonOptions.usage(name, "unknown address " + host);
            }
            try {
                return starter.start(context.paths(), address);
            } catch (IOException failed) {
                throw new StartFailure(ExitStatus.FAILED, Program.describe(failed));
            }
        });
    }
}
