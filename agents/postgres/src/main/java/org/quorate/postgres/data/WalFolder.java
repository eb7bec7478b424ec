package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.AtomicFile;
import org.quorate.time.Clock;

/** Observes pg_wal, and changes what the archiver has to do there. */
public record WalFolder(Resource resource, Programs programs, DataDirectory directory) {
    private static final Pattern FILE =
            Pattern.compile("[0-9A-F]{8}(\\.history|[0-9A-F]{16}(\\.partial|\\.[0-9A-F]{8}\\.backup)?)");
    /** Backups and rewinds leave out the files that begin like this. */
    private static final String SCRATCH = "pgsql_tmp.quorate-wal";
    private static final String ASIDE = "quorate-refused";
    /** A check asks no further node after this. */
    private static final Duration FETCHING = Duration.ofSeconds(5);
    /** A standby has recycled files under the names of the segments that it has yet to receive. */
    private static final String FETCH = """
            "$1" -XqAtw -c "select encode(pg_read_binary_file('pg_wal/$2'), 'base64')
                where pg_last_wal_replay_lsn() - '0/0' >= $5" "$3" | base64 -d > "$4"
            """;
    private static final String COMPARE = """
            cd "$1" && timeout -s KILL 10 sh -c "$2" > /dev/null 2>&1
            status=$?
            if cmp -s "$3" "$4"; then echo SAME
            elif [ $status = 0 ] || { [ $status != 137 ] && [ -s "$3" ]; }; then echo DIFFERENT
            else echo UNKNOWN; fi
            rm -f "$3"
            """;

    /** What the archive has under the name of a file. */
    public enum Comparison { SAME, DIFFERENT, UNKNOWN }

    private Path file(String name) {
        return resource.data().resolve(DataDirectory.WAL).resolve(name);
    }

    private Path entry(String name, WalFiles.State state) {
        return file("archive_status").resolve(name + "." + state.name().toLowerCase(Locale.ROOT));
    }

    /** The facts for a database that has just been observed. */
    public WalFiles observe(Data data) throws IOException {
        long segmentBytes = directory.controlFile().segmentBytes();
        var entries = new HashSet<>(TextFiles.names(file("archive_status")));
        var files = new TreeMap<String, WalFiles.State>();
        TextFiles.names(file("")).stream().filter(FILE.asMatchPredicate()).forEach(name -> files.put(name,
                entries.contains(name + ".ready") ? WalFiles.State.READY
                        : entries.contains(name + ".done") ? WalFiles.State.DONE : WalFiles.State.NONE));
        long backupAt = files.keySet().stream().filter(name -> name.endsWith(".backup")
                        && TextFiles.read(file(name)).lines().anyMatch(line -> line.startsWith("LABEL: ")
                                && !line.endsWith(CopyJobs.APPLICATION)))
                .mapToLong(name -> WalFiles.segmentStart(name, segmentBytes)).max().orElse(0);
        return new WalFiles(segmentBytes, data.timeline(), directory.forks(data.timeline()), files, backupAt);
    }

    /** Makes files ready for the archiver, or done. */
    public void mark(List<String> names, WalFiles.State state) throws IOException {
        var other = state == WalFiles.State.READY ? WalFiles.State.DONE : WalFiles.State.READY;
        for (String name : names) {
            try {
                Files.move(entry(name, other), entry(name, state), StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException _) {
                Files.writeString(entry(name, state), "");
            }
        }
        TextFiles.sync(file("archive_status"));
    }

    /** Copies a segment from another node. No checkpoint removes it, since it is not marked as done. */
    public void fetch(Step.FetchWal step) throws IOException {
        var record = step.record();
        var until = Clock.MONOTONIC.now().plus(FETCHING);
        try {
            for (String node : step.nodes()) {
                programs.output("sh", "-c", FETCH, "sh", programs.of(record.version(), "psql"), step.name(),
                        resource.address(node, record.port(), CopyJobs.APPLICATION) + " connect_timeout=2",
                        file(SCRATCH).toString(), Long.toString(step.end()));
                if (Files.size(file(SCRATCH)) == directory.controlFile().segmentBytes()) {
                    TextFiles.sync(file(SCRATCH));
                    AtomicFile.rename(file(SCRATCH), file(step.name()));
                    return;
                } else if (until.isBefore(Clock.MONOTONIC.now())) {
                    return;
                }
            }
        } finally {
            Files.deleteIfExists(file(SCRATCH));
        }
    }

    /** Keeps a file that the archive refuses. */
    public void putAside(String name) throws IOException {
        var kept = Files.createDirectories(file(ASIDE)).resolve(name);
        TextFiles.sync(Files.copy(file(name), kept, StandardCopyOption.REPLACE_EXISTING));
        Log.write("the archive refuses " + name + ", and may have it from the last primary; it is kept as " + kept);
    }

    /** Deletes those files. */
    public void dropAside() throws IOException {
        Trees.delete(file(ASIDE));
    }

    /** Compares a file with what this {@code restore_command} returns for it. */
    public Comparison compare(String name, String command) throws IOException {
        String target = DataDirectory.WAL + "/" + SCRATCH;
        String filled = Pattern.compile("%[%fpr]").matcher(command).replaceAll(place -> switch (place.group()) {
            case "%f" -> name;
            case "%p" -> target;
            // No file is older, so a command that cleans up removes nothing.
            case "%r" -> "0".repeat(24);
            default -> "%";
        });
        return Comparison.valueOf(programs.output("sh", "-c", COMPARE, "sh", resource.data().toString(), filled, target,
                file(name).toString()));
    }
}
