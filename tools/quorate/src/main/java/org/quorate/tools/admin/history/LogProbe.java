package org.quorate.tools.admin.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.event.EventBytes;
import org.quorate.event.EventKinds;
import org.quorate.event.EventText;
import org.quorate.event.Recorded;
import org.quorate.event.store.OwnRecord;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The node's side of {@code quorate history}: prints its clock, and the newest entries of its daemons' logs. */
@Command(name = "probe-history", hidden = true)
public final class LogProbe implements Callable<Integer> {
    static final int MOST_ENTRIES = 20_000;
    static final String CLOCK = "clock ";
    static final String CUT = "cut";
    private static final Duration DISK_LIMIT = Duration.ofSeconds(5);
    /** These start after cmand, with whose start the record of a new node begins. */
    private static final List<String> LATER_DAEMONS = List.of("fenced", "rgmanager");
    private static final List<String> DAEMONS = List.of("ccsd", "cmand", "qdiskd", "dlmd", "fenced", "rgmanager");

    @Parameters(paramLabel = "SINCE_MS")
    private long sinceMs;

    /** Release 0.6.0 gives it; it is ignored. */
    @Option(names = "--verbose")
    boolean verbose;

    /** For a report: prints this node's own record instead, which needs no daemon. */
    @Option(names = "--record")
    private boolean record;

    /** For picocli. */
    public LogProbe() {}

    @Override
    public Integer call() throws IOException {
        if (record) {
            printRecord();
            return 0;
        }
        var out = new StringBuilder(CLOCK + System.currentTimeMillis() + "\n");
        var newest = new ArrayList<LogEntry>();
        boolean cut = false;
        for (Path file : files(Paths.ofSystem(), sinceMs)) {
            try (var lines = open(file)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    LogEntry.ofLogged(line, ZoneId.systemDefault())
                            .filter(entry -> entry.atMs() >= sinceMs)
                            .ifPresent(newest::add);
                    cut |= newest.size() > 2 * MOST_ENTRIES && dropOldest(newest);
                }
            }
        }
        cut |= dropOldest(newest);
        newest.forEach(entry -> out.append(entry.sent()).append('\n'));
        System.out.print(cut ? out + CUT + "\n" : out);
        return 0;
    }

    private void printRecord() {
        var own = new OwnRecord(Paths.ofSystem(), "local").since(sinceMs, OwnRecord.ALL_BYTES, DISK_LIMIT);
        EventBytes.read(own.events()).stream().distinct().sorted(Comparator.comparingLong(Recorded::atMillis))
                .forEach(one -> System.out.println(Instant.ofEpochMilli(one.atMillis()) + " " + one.node() + " "
                        + EventKinds.nameOf(one.event()) + ": " + Table.printable(EventText.of(one.event()))));
        System.out.print(own.problem().isEmpty() ? "" : "Incomplete: " + own.problem() + "\n");
    }

    /** Whether this node was in a cluster between two times, by the logs that the caller can read. */
    static boolean hasEntries(Paths paths, long sinceMs, long untilMs) {
        try {
            for (Path file : untilMs > sinceMs ? files(paths, sinceMs) : List.<Path>of()) {
                try (var lines = open(file)) {
                    if (lines.lines().flatMap(line -> LogEntry.ofLogged(line, ZoneId.systemDefault()).stream())
                            .filter(entry -> entry.atMs() >= sinceMs && LATER_DAEMONS.contains(entry.daemon()))
                            .findFirst().filter(entry -> entry.atMs() < untilMs).isPresent()) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException | UncheckedIOException notForThisUser) {
            return false;
        }
    }

    /** The lines of one millisecond keep their order. Returns whether there were too many. */
    private static boolean dropOldest(List<LogEntry> entries) {
        entries.sort(Comparator.comparingLong(LogEntry::atMs));
        int surplus = Math.max(0, entries.size() - MOST_ENTRIES);
        entries.subList(0, surplus).clear();
        return surplus > 0;
    }

    /** The logs with their rotated copies, unless those are older than the time asked for. */
    private static SortedSet<Path> files(Paths paths, long sinceMs) throws IOException {
        var config = ClusterFile.read(paths.clusterConf()).root().map(ClusterConfig::despiteErrors);
        var files = new TreeSet<Path>();
        for (Path log : DAEMONS.stream().flatMap(daemon -> Stream.concat(Stream.of(paths.logFile(daemon)),
                config.stream().map(one -> paths.at(one.logging().of(daemon).logfile())))).toList()) {
            var copies = Pattern.compile(Pattern.quote(log.getFileName().toString()) + "([.-][0-9][0-9_-]*(\\.gz)?)?");
            if (Files.isDirectory(log.getParent())) {
                try (var all = Files.list(log.getParent())) {
                    all.filter(file -> copies.matcher(file.getFileName().toString()).matches()
                            && Files.isRegularFile(file) && file.toFile().lastModified() >= sinceMs)
                            .forEach(files::add);
                }
            }
        }
        return files;
    }

    private static BufferedReader open(Path file) throws IOException {
        var bytes = Files.newInputStream(file);
        return new BufferedReader(new InputStreamReader(
                file.toString().endsWith(".gz") ? new GZIPInputStream(bytes) : bytes, UTF_8));
    }
}
