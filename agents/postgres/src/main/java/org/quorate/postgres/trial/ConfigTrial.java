package org.quorate.postgres.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.postgres.data.Trees;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;

/**
 * Lets PostgreSQL judge configuration files, in a directory that has a control file and no data. A postmaster there
 * reads its settings, its certificates and pg_hba.conf, and ends when it finds no WAL. It opens no TCP port.
 */
public record ConfigTrial(Resource resource, Programs programs, int version) {
    /** Relative paths in the settings lead into the data directory, so the trial gets links to all but these. */
    private static final Pattern SERVERS_OWN = Pattern.compile("base|global|pg_[a-z_]+|postmaster\\..*|.*\\.signal"
            + "|backup_.*|tablespace_map.*|current_logfiles.*|promote|logrotate|quorate\\..*|\\.s\\.PGSQL.*");
    private static final List<String> PLAIN_LOG = List.of("lc_messages=C", "log_line_prefix=", "log_destination=stderr",
            "logging_collector=off", "log_min_messages=warning", "log_error_verbosity=default");
    private static final List<String> HARMLESS = List.of("listen_addresses=", "unix_socket_directories=.",
            "external_pid_file=external.pid", "shared_buffers=1MB", "wal_buffers=64kB", "huge_pages=off",
            "shared_preload_libraries=", "archive_mode=off");
    private static final String PASSED = "required WAL directory \"pg_wal\" does not exist";
    private static final Pattern CAUSE = Pattern.compile("(?:LOG|FATAL|ERROR|CONTEXT|DETAIL|HINT): ++"
            + "(?!starting Postgre|listening on|database system|could not open directory|skipping missing)(.*)");
    private static final int MOST_CAUSES = 3;

    /**
     * Why a server could not start with this main file.
     *
     * @param hba       takes the place of the one that the settings name
     * @param libraries whether to load the libraries too, which only a change of a setting for the start calls for
     */
    public Optional<String> fault(Path config, Optional<Path> hba, boolean libraries) throws IOException {
        var folder = resource.work().resolve("trial");
        try {
            prepare(folder);
            var read = run(folder, config, Stream.of("-C", libraries ? "shared_memory_size" : "port"));
            if (!read.endsWith("exit 0")) {
                return Optional.of(causes(read, folder));
            }
            var started = run(folder, config, options(Stream.concat(HARMLESS.stream(),
                    hba.stream().map(file -> "hba_file=" + file))));
            return started.contains(PASSED) ? Optional.empty() : Optional.of(causes(started, folder));
        } finally {
            Trees.delete(folder);
        }
    }

    private void prepare(Path folder) throws IOException {
        Trees.delete(folder);
        Files.createDirectory(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (String name : List.of("global", "pg_dynshmem", "pg_notify", "pg_tblspc")) {
            Files.createDirectory(folder.resolve(name));
        }
        Files.copy(resource.data().resolve("global/pg_control"), folder.resolve("global/pg_control"));
        for (String name : TextFiles.names(resource.data())) {
            if (!SERVERS_OWN.matcher(name).matches()) {
                Files.createSymbolicLink(folder.resolve(name), resource.data().resolve(name));
            }
        }
    }

    private static Stream<String> options(Stream<String> settings) {
        return settings.flatMap(setting -> Stream.of("-c", setting));
    }

    /** The beginning of what the program has written, and its exit status. */
    private String run(Path folder, Path config, Stream<String> more) throws IOException {
        var start = Stream.of("sh", "-c", "timeout -s QUIT 10 \"$@\" > \"$0/quorate.log\" 2>&1; set -- $?;"
                        + " head -c 30000 \"$0/quorate.log\"; echo exit $1", folder.toString(),
                programs.of(version, "postgres"), "-D", folder.toString());
        return programs.output(Stream.of(start, options(Stream.of("config_file=" + config, "data_directory=" + folder)),
                options(PLAIN_LOG.stream()), more).flatMap(some -> some).toArray(String[]::new));
    }

    private String causes(String output, Path folder) throws IOException {
        if (output.endsWith("exit 124")) {
            throw new IOException("PostgreSQL has not judged the files in time");
        }
        // Without TLS, PostgreSQL remarks on each hostssl line and goes on.
        String causes = CAUSE.matcher(output.replaceAll("LOG: +hostssl record.*\n((HINT|CONTEXT):.*\n)*", "")).results()
                .map(line -> line.group(1)).limit(MOST_CAUSES).collect(Collectors.joining("; "));
        return (causes.isEmpty() ? output.lines().findFirst().orElse("") : causes)
                .replace(folder.toString(), resource.data().toString());
    }
}
