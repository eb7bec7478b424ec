package org.quorate.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.quorate.config.postgres.SharedSettings.quoted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.AtomicFile;

/** The settings that the cluster puts on top of the administrator's, in files below {@code /run}. */
final class ServerConfig {
    /** On the command line, where nothing overrides them. A recovery target would end the replay of a standby. */
    private static final List<String> FIXED = List.of("hot_standby=on", "wal_log_hints=on", "restart_after_crash=off",
            "recovery_target_timeline=latest", "update_process_title=on", "recovery_target=", "recovery_target_lsn=",
            "recovery_target_name=", "recovery_target_time=", "recovery_target_xid=", "recovery_end_command=");
    /** ALTER SYSTEM and pg_basebackup -R write to a file that overrides the cluster's. */
    private static final Pattern OWNED = Pattern.compile("\\s*(primary_conninfo|primary_slot_name"
            + "|synchronous_standby_names|recovery_min_apply_delay)\\b.*", Pattern.CASE_INSENSITIVE);
    /** A shutdown waits this long for a replica that hangs. A physical WAL sender ignores the settings of its role. */
    private static final String SENDER_TIMEOUT = "options=--wal_sender_timeout=15s ";
    private static final Pattern STANDBYS = Pattern.compile("(?m)^synchronous_standby_names = '(.*)'$");
    private static final Pattern BOUND = Pattern.compile("(?m)^max_slot_wal_keep_size = ([0-9]{1,10})MB$");
    private static final long MOST_KEPT_MEGABYTES = 1024;

    private final Resource resource;
    private final Programs programs;
    private final Path file;
    private final ConfigSources sources;
    /** Has the cluster's defaults around the administrator's settings. */
    private final Path base;
    private final ListenAddresses listening;
    /** The server's {@code hba_file}, once that was looked up. */
    private Optional<Path> hba = Optional.empty();
    /** The addresses from which the role is to be admitted, and the rules of cluster.conf. */
    private List<String> admitted = List.of();
    private List<String> rules = List.of();
    /** Why those could not be written the last time; else empty. */
    private String hbaFailure = "";

    ServerConfig(Resource resource, Programs programs) {
        this.resource = resource;
        this.programs = programs;
        file = resource.work().resolve("postgresql.conf");
        base = resource.work().resolve("base.conf");
        sources = new ConfigSources(resource);
        listening = new ListenAddresses(resource.work());
    }

    ConfigSources sources() {
        return sources;
    }

    ListenAddresses listening() {
        return listening;
    }

    /** Whether cluster.conf must not have this setting. */
    static boolean isReserved(String name) {
        return isFixed(name) || OWNED.matcher(name).matches() || name.matches("include.*|hba_file|port");
    }

    /** Whether the cluster's value holds whatever the files say. */
    static boolean isFixed(String name) {
        return name.matches("data_directory|config_file|recovery_target.*")
                || FIXED.stream().anyMatch(setting -> setting.startsWith(name + "="));
    }

    /** The file that the server is given. It is root's, and includes {@link #file}. */
    Path entry() {
        return resource.work().resolveSibling("postgresql.conf");
    }

    /** As much as the file of an earlier supervisor tells. */
    Wiring inherited() {
        var line = STANDBYS.matcher(TextFiles.read(file));
        return new Wiring(Optional.empty(), Wiring.Archive.UNKNOWN,
                line.find() ? Standbys.parse(line.group(1)) : Standbys.FOREIGN, List.of());
    }

    /**
     * Writes the files for a start, and returns the server's command.
     *
     * @param limits the values that it needs at least
     */
    List<String> prepare(int version, SortedMap<String, Long> limits) throws IOException {
        if (!Files.isRegularFile(resource.config()) && !sources.usesCopiedSettings()) {
            throw new IOException("cannot find postgresql.conf for " + resource.data() + "; set config_file");
        }
        var own = read(version, Stream.concat(Stream.of("listen_addresses", "wal_keep_size", "hba_file",
                "restore_command"), limits.keySet().stream()).toList());
        Files.deleteIfExists(base);
        writeBase(own);
        useRestoreCommand(own.get("restore_command"));
        hba = Optional.of(Path.of(own.get("hba_file")));
        writeHba(version);
        var settings = new ArrayList<>(FIXED);
        sources.hbaCopy().ifPresent(copy -> settings.add("hba_file=" + copy));
        settings.add("restore_command=sh " + shellWord(restoreScript().toString()).replace("%", "%%") + " %f %p %r");
        limits.entrySet().stream().filter(limit -> Long.parseLong(own.get(limit.getKey())) < limit.getValue())
                .forEach(limit -> settings.add(limit.getKey() + "=" + limit.getValue()));
        return command(version, entry(), settings.stream().flatMap(setting -> Stream.of("-c", setting)));
    }

    /** Writes the defaults that the administrator's settings leave room for, and returns whether they have changed. */
    boolean writeBase(Map<String, String> own) throws IOException {
        var bound = BOUND.matcher(TextFiles.read(base));
        long bytes = bound.find() ? Long.parseLong(bound.group(1)) << 20 : Upkeep.Retention.boundFor(roomForWal());
        return TextFiles.update(base, boundLine(bytes) + "\n" + ListenAddresses.DEFAULT
                + ConfigSources.include(sources.chosen())
                + listening.linesFor(own.getOrDefault("listen_addresses", "*"))
                + (own.getOrDefault("wal_keep_size", "0").matches("0\\D*") ? keepLine(bytes) + "\n" : ""));
    }

    private long roomForWal() throws IOException {
        var wal = resource.data().resolve("pg_wal");
        return wal.toFile().getUsableSpace() + TextFiles.names(wal).stream().filter(WalFiles::isSegment)
                .mapToLong(name -> wal.resolve(name).toFile().length()).sum();
    }

    /** Changes the defaults that follow the room, and returns whether the server must read its files again. */
    boolean bound(long bytes) throws IOException {
        return TextFiles.update(base, BOUND.matcher(TextFiles.read(base)).replaceFirst(boundLine(bytes))
                .replaceFirst("(?m)^wal_keep_size = .*$", keepLine(bytes)));
    }

    private static String boundLine(long bytes) {
        return "max_slot_wal_keep_size = " + Math.min(bytes >> 20, Integer.MAX_VALUE) + "MB";
    }

    private static String keepLine(long boundBytes) {
        return "wal_keep_size = " + Math.min(boundBytes / 3 >> 20, MOST_KEPT_MEGABYTES) + "MB";
    }

    private List<String> command(int version, Path config, Stream<String> more) throws IOException {
        return Stream.concat(Stream.of(programs.of(version, "postgres"), "-D", resource.data().toString(), "-c",
                "config_file=" + config, "-c", "data_directory=" + resource.data()), more).toList();
    }

    /** The values that the administrator's files give these settings. */
    Map<String, String> read(int version, List<String> names) throws IOException {
        var reading = resource.work().resolve("reading.conf");
        TextFiles.update(reading, ListenAddresses.DEFAULT + ConfigSources.include(sources.chosen()));
        var processes = new LinkedHashMap<String, Process>();
        for (String name : names) {
            processes.put(name, programs.begin(command(version, reading, Stream.of("-C", name))
                    .toArray(String[]::new)));
        }
        var values = new HashMap<String, String>();
        for (var process : processes.entrySet()) {
            values.put(process.getKey(), programs.finish(process.getValue(), "postgres -C"));
        }
        return values;
    }

    boolean isReadable(int version) {
        try {
            return !read(version, List.of("port")).isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    /** The administrator's pg_hba.conf. */
    Path hbaFile(int version) throws IOException {
        if (hba.isEmpty()) {
            // A new supervisor may find files that have a mistake.
            var file = isReadable(version) ? sources.chosen() : resource.data().resolve(ValidCopy.SETTINGS);
            hba = Optional.of(Path.of(programs.output(command(version, file, Stream.of("-C", "hba_file"))
                    .toArray(String[]::new))));
        }
        return hba.get();
    }

    /** Sets what {@link #writeHba} writes. */
    void admit(List<String> addresses, List<String> sharedRules) {
        admitted = addresses;
        rules = sharedRules;
    }

    /**
     * Returns whether the server must read its files again. One that cannot be written may admit the nodes as it is.
     */
    boolean writeHba(int version) {
        // With TLS in the options of the connection, the role is admitted with nothing less.
        boolean tls = resource.connection().matches(".*sslmode *= *'?(require|verify).*");
        boolean changed = false;
        try {
            for (var copy : sources.hbaCopy().stream().toList()) {
                changed = HbaFile.update(copy, admitted, tls, Optional.empty());
            }
            changed |= HbaFile.update(hbaFile(version), admitted, tls, Optional.of(rules));
            hbaFailure = "";
        } catch (IOException failure) {
            if (!Failures.describe(failure).equals(hbaFailure)) {
                hbaFailure = Failures.describe(failure);
                Log.write("cannot write the cluster's lines into pg_hba.conf: " + hbaFailure);
            }
        }
        return changed;
    }

    /** Why the rules of cluster.conf are not in force; else empty. */
    String rulesFault() {
        return rules.isEmpty() || hbaFailure.isEmpty() ? "" : "pg_hba.conf lacks the rules of cluster.conf: "
                + hbaFailure;
    }

    /** Gives valid rules to a server that was started with their copy. Returns whether it must read them again. */
    boolean refreshHbaCopy(int version, String text) throws IOException {
        if (sources.hbaCopy().isEmpty() || !TextFiles.update(sources.hbaCopy().get(), text)) {
            return false;
        }
        writeHba(version);
        return true;
    }

    private Path restoreScript() {
        return resource.work().resolve("restore.sh");
    }

    /**
     * The server's {@code restore_command} is a script that runs the administrator's, for the kind of file that
     * {@link Wiring.Archive} allows. Every failure counts as a missing file, so that the command can be killed.
     */
    void useRestoreCommand(String command) throws IOException {
        TextFiles.update(resource.work().resolve("restore.command"), command);
        TextFiles.update(restoreScript(), """
                work=${0%/*}
                read -r allowed < "$work/archive" && [ -s "$work/restore.command" ] || exit 1
                case $allowed:$1 in
                    WAL:*.history) exit 1 ;;
                    WAL:*) limit=0 ;;
                    HISTORY:*.history) limit=5; [ ! -e "pg_wal/$1" ] || exit 1 ;;
                    *) exit 1 ;;
                esac
                command=$(sed "s/%%/\\x01/g; s,%f,$1,g; s,%p,$2,g; s,%r,$3,g; s/\\x01/%/g" "$work/restore.command")
                timeout -s KILL "$limit" sh -c "$command" || exit 1
                # Replicas ask the primary for the history of each number that a promotion has skipped.
                [ "$limit" = 0 ] || cp "$2" "pg_wal/$1"
                """);
    }

    /** Writes the settings, and returns whether the server must read its files again. */
    boolean write(Wiring wiring, String self) throws IOException {
        TextFiles.update(resource.work().resolve("archive"), wiring.archive() + "\n");
        // Commits wait for a replica, so one that has just lost its connection must notice a recovered primary at once.
        boolean eager = wiring.upstream().filter(Wiring.Upstream::mustBePrimary).isPresent()
                && wiring.archive() == Wiring.Archive.OFF;
        var lines = new ArrayList<>(List.of("wal_retrieve_retry_interval = " + (eager ? "50ms" : "1s"),
                "include 'base.conf'",
                "primary_conninfo = " + quoted(wiring.upstream().map(upstream -> SENDER_TIMEOUT
                        + resource.address(upstream.node(), upstream.port(), self)
                        + (upstream.mustBePrimary() ? " target_session_attrs=primary" : ""))
                        .orElse("")),
                "primary_slot_name = " + quoted(wiring.upstream().map(Wiring.Upstream::slot).orElse("")),
                "synchronous_standby_names = " + quoted(wiring.standbys().text())));
        if (wiring.upstream().filter(Wiring.Upstream::syncsSlots).isPresent()) {
            lines.addAll(List.of("sync_replication_slots = on", "hot_standby_feedback = on"));
        }
        if (!wiring.awaitedSlots().isEmpty()) {
            lines.add("synchronized_standby_slots = " + quoted(String.join(",", wiring.awaitedSlots())));
        }
        // An election must wait neither for a query that holds up the replay, nor for its delay.
        if (wiring.upstream().filter(Wiring.Upstream::mustBePrimary).isEmpty()
                && !resource.options().neverSynchronous().contains(self)) {
            lines.addAll(List.of("max_standby_streaming_delay = 0", "max_standby_archive_delay = 0",
                    "recovery_min_apply_delay = 0"));
        }
        boolean changed = TextFiles.update(file, String.join("\n", lines) + "\n");
        return removeOverrides() || changed;
    }

    private boolean removeOverrides() throws IOException {
        var automatic = resource.data().resolve(ConfigSources.AUTOMATIC);
        var lines = Files.exists(automatic) ? Files.readAllLines(automatic, ISO_8859_1) : List.<String>of();
        if (lines.stream().noneMatch(OWNED.asMatchPredicate())) {
            return false;
        }
        Log.write("removing the replication settings from " + automatic);
        AtomicFile.write(automatic, lines.stream().filter(OWNED.asMatchPredicate().negate()).map(line -> line + "\n")
                .collect(Collectors.joining()).getBytes(ISO_8859_1), 0600);
        return true;
    }

    private static String shellWord(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
