package org.quorate.conga.luci;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.access.LoginPolicy;
import org.quorate.conga.cli.Program;
import org.quorate.conga.cli.ServerOptions;
import org.quorate.conga.host.Pam;
import org.quorate.conga.host.PasswordChecker;
import org.quorate.conga.host.ServiceUser;
import org.quorate.conga.host.SystemAccounts;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Network;
import org.quorate.conga.http.TrustedProxies;
import org.quorate.conga.security.HostNames;
import org.quorate.daemon.Logs;
import org.quorate.daemon.Signals;
import org.quorate.system.Paths;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command line of luci(8), and its start as the user {@code luci}. */
@Command(name = "luci", separator = " ", description = "Serves the web console.")
final class LuciCommand {
    @Mixin
    private final ServerOptions server = new ServerOptions(8084);

    @Option(names = "-n", paramLabel = "name",
            description = "Another host name under which browsers reach it. May be repeated.")
    private List<String> names = new ArrayList<>();

    @Option(names = "-x", paramLabel = "address", split = ",", converter = ProxyAddress.class,
            description = "A reverse proxy, or its network, whose X-Forwarded-For is believed. May be repeated.")
    private List<Network> proxies = new ArrayList<>();

    @Option(names = "-a", paramLabel = "method", split = ",", defaultValue = "local,system,certificate",
            description = "The ways to log in, in order of precedence (${DEFAULT-VALUE}).")
    private List<LoginPolicy.Method> methods;

    @Option(names = "-i", paramLabel = "minutes", converter = Minutes.class,
            description = "End a session after this time without input (15).")
    private Duration idle = LoginPolicy.DEFAULT.idle();

    @Option(names = "-t", paramLabel = "minutes", converter = Minutes.class,
            description = "End a session after this time in all (480).")
    private Duration total = LoginPolicy.DEFAULT.total();

    static final class ProxyAddress implements ITypeConverter<Network> {
        @Override
        public Network convert(String text) {
            try {
                return Network.parse(text);
            } catch (ApiException malformed) {
                throw new TypeConversionException(malformed.getMessage());
            }
        }
    }

    static final class Minutes implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (!text.matches("[1-9]\\d{0,5}")) {
                throw new TypeConversionException("give a number of minutes");
            }
            return Duration.ofMinutes(Integer.parseInt(text));
        }
    }

    void run(String[] arguments) {
        Program.parse(this, arguments);
        server.serve("luci", this::start);
    }

    private Closeable start(Paths paths, InetSocketAddress address) throws IOException {
        var user = ServiceUser.find("luci", paths);
        var token = FirstStart.announce(paths);
        if (user.isEmpty()) {
            if (ServiceUser.isRoot()) {
                LoggerFactory.getLogger(Luci.class).warn("running as root; create the system user luci to avoid that");
            }
            return open(paths, address, token, new Pam("luci"));
        }
        var checker = new PasswordChecker(paths.pidFile("luci"), "/usr/sbin/luci_admin", "check-password");
        try {
            switchTo(user.get(), paths);
            var luci = open(paths, address, token, checker);
            return () -> {
                try (checker) {
                    luci.close();
                }
            };
        } catch (IOException failed) {
            checker.close();
            throw failed;
        }
    }

    private static void switchTo(ServiceUser user, Paths paths) throws IOException {
        // The first line opens the log file, which only root can.
        LoggerFactory.getLogger(Luci.class).info("switching to the user luci");
        Logs.flush();
        // The launcher waits on this pipe, and the daemon opens it by name when it is ready.
        var ready = Path.of(System.getProperty("quorate.ready", ""));
        if (Files.isSymbolicLink(ready) && Files.readSymbolicLink(ready).toString().startsWith("pipe:")) {
            user.own(ready);
        }
        user.takeOver(Luci.folder(paths));
        user.become();
    }

    private Luci open(Paths paths, InetSocketAddress address, Optional<String> setupToken, SystemAccounts system)
            throws IOException {
        var listener = new Luci.Listener(address, Stream.concat(HostNames.of(paths).stream(), names.stream()).toList(),
                new TrustedProxies(proxies));
        var luci = new Luci(Luci.folder(paths), listener, InstantSource.system(),
                new LoginPolicy(methods, idle, total, LoginPolicy.DEFAULT.refusal()), system);
        if (setupToken.isPresent()) {
            new Accounts(Luci.folder(paths)).expectSetupToken(setupToken.get());
        }
        Signals.on("HUP", luci::reloadCertificate);
        return luci;
    }
}
