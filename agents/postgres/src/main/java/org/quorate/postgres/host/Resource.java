package org.quorate.postgres.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.quorate.config.postgres.BarredNodes;
import org.quorate.postgres.core.Options;

/**
 * The attributes of a {@code <postgres>} resource, which the agent has validated.
 *
 * @param work       the supervisor's directory below {@code /run}
 * @param connection libpq's options for connections to other nodes
 * @param rolePort   0 for none
 */
public record Resource(String name, Path data, Path work, String user, Optional<Path> configFile, Optional<Path> bindir,
        Optional<Path> walDirectory, String connection, String cloneCommand, int rolePort, Options options) {
    /** The role that replicas log in as. */
    public static final String ROLE = "quorate_replication";

    /** Reads the variables that the agent exports for the supervisor. */
    public static Resource of(Map<String, String> environment) {
        UnaryOperator<String> key = name -> environment.getOrDefault("OCF_RESKEY_" + name, "");
        Function<String, Optional<Path>> path = name -> Optional.of(key.apply(name)).filter(text -> !text.isEmpty())
                .map(Path::of);
        var barred = BarredNodes.of(key);
        var options = new Options(environment.get("data"), environment.get("log"),
                Options.Synchronous.valueOf(environment.get("synchronous").toUpperCase(Locale.ROOT)),
                Duration.ofSeconds(Long.parseLong(environment.get("shutdown_wait"))), barred.neverPrimary(),
                barred.neverSynchronous(), Long.parseLong(environment.get("max_lag")) << 20,
                Duration.ofSeconds(Long.parseLong(environment.get("stall_timeout"))));
        // Debian keeps the configuration by the name under which the data directory was created.
        var debian = Path.of("/etc/postgresql", key.apply("data").replaceFirst("^/var/lib/postgresql/", ""),
                "postgresql.conf");
        return new Resource(key.apply("name"), Path.of(environment.get("data")), Path.of(environment.get("work")),
                environment.get("owner"), path.apply("config_file").or(() -> Optional.of(debian).filter(Files::exists)
                        .filter(_ -> !Files.exists(Path.of(environment.get("data"), "postgresql.conf")))),
                path.apply("bindir"), path.apply("wal_directory"), key.apply("connection"), key.apply("clone_command"),
                Integer.parseInt(environment.get("role_port")), options);
    }

    /** The administrator's main configuration file. */
    public Path config() {
        return configFile.orElse(data.resolve("postgresql.conf"));
    }

    /** The file from which libpq takes the role's password. */
    public Path passwordFile() {
        return work.resolve("password");
    }

    /** How to connect to another node's server; a later option overrides an earlier one. */
    public String address(String node, int port, String application) {
        return "connect_timeout=5 keepalives_idle=10 keepalives_interval=2 keepalives_count=5 " + connection + " host="
                + quoted(node) + " port=" + port + " user=" + ROLE + " dbname=postgres passfile="
                + quoted(passwordFile().toString()) + " application_name=" + quoted(application);
    }

    private static String quoted(String value) {
        return value.matches("[^\\s'\\\\]+") ? value : "'" + value.replaceAll("['\\\\]", "\\\\$0") + "'";
    }
}
