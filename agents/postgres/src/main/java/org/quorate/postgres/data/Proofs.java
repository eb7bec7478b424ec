package org.quorate.postgres.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.ScanRequest;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.proof.Evidence;
import org.quorate.postgres.core.proof.WalScan;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.SlowAnswer;
import org.quorate.postgres.host.TextFiles;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Gathers the {@link Evidence} about commits, from the local copy and from the servers of other nodes. */
public final class Proofs {
    /** It comes along with each clone. Format 1 is one line: that number, the position, and the time in ms. */
    private static final String ORDER = "quorate.ordered";
    private static final Pattern ORDER_FORM = Pattern.compile("1 ([0-9]{1,18}) ([0-9]{1,15})");
    private static final String STATE = """
            with now as (select pg_current_wal_flush_lsn() as lsn, left(pg_walfile_name(pg_current_wal_flush_lsn()), 8)
                as timeline)
            select timeline, lsn - '0/0',
                encode(pg_read_binary_file('pg_wal/' || timeline || '.history', 0, 1000000, true), 'base64'),
                encode(pg_read_binary_file('%s', 0, 100, true), 'escape'),
                (select string_agg(name, ' ') from pg_ls_dir('pg_wal', true, false) name),
                encode(pg_read_binary_file('%s', 0, 1000000, true), 'escape'),
                (extract(epoch from clock_timestamp()) * 1000)::bigint
            from now, pg_control_system() where system_identifier::text = '%s'""";
    private static final String CHUNK = "select encode(pg_read_binary_file('pg_wal/%s', %s, 524288, true), 'base64')";
    /** Until the replay has passed the fork, the received WAL may be that of the old timeline. */
    private static final String RECEIVED = """
            select case when pg_last_wal_replay_lsn() - '0/0' > %s
                then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0' else 0 end""";
    /** A comparison is repeated for the primary's new commits, in at most a hundredth of the time. */
    private static final Duration COMPARISON_LASTS = Duration.ofMinutes(1);
    private static final int PAUSES_A_COMPARISON = 100;

    private final Resource resource;
    private final Programs programs;
    private final DataDirectory directory;
    private final SlowAnswer<WalScan> scans = new SlowAnswer<>("scan");
    private final SlowAnswer<Compared> comparisons = new SlowAnswer<>("comparison");
    /** The replicas' answers in the current call. */
    private Optional<SortedMap<String, Long>> received = Optional.empty();

    private record Compared(Comparison comparison, Moment expires) {}

    /** For this resource. */
    public Proofs(Resource resource, Programs programs, DataDirectory directory) {
        this.resource = resource;
        this.programs = programs;
        this.directory = directory;
    }

    /** A call begins. */
    public void begin() {
        received = Optional.empty();
    }

    /**
     * The facts for a directory that has just been observed.
     *
     * @param request the scan that is due
     */
    public Evidence observe(Data data, Optional<ScanRequest> request) {
        if (data.content() != Data.Content.DATABASE) {
            return Evidence.NONE;
        }
        Optional<WalScan> scan = Optional.empty();
        boolean scanning = false;
        try {
            if (request.isPresent()) {
                var reader = new WalReader(directory.stream(data.timeline()));
                var wanted = request.get();
                // The replay of a standby moves on, but the end of its WAL stays.
                scan = scans.to(List.of(wanted.stopped(), wanted.stopped() ? wanted.from() : wanted.received(),
                        directory.walStamp()), () -> reader.scan(wanted.from(), wanted.stopped()));
                if (scan.filter(found -> found.end() < wanted.from()).isPresent()) {
                    // The replay has overtaken the scan, and has removed its files.
                    scans.forget();
                    scan = Optional.empty();
                }
                scanning = scan.isEmpty();
            } else {
                scans.forget();
            }
        } catch (IOException failure) {
            Log.write("cannot read the WAL: " + Failures.describe(failure));
        }
        return new Evidence(directory.confirmations(data), directory.timelines(data.timeline())
                .startOf(data.timeline()), scanning, scan, received);
    }

    /** Notes that an administrator has given up the commits that the other copies have by now. */
    public void noteOrder() throws IOException {
        TextFiles.write(resource.data().resolve(ORDER),
                "1 " + directory.walEnd() + " " + Instant.now().toEpochMilli() + "\n");
    }

    /** Notes how the copy's timelines have begun, while its WAL shows that. A failure is no fault of the server. */
    public void notePromotions(Data data) {
        if (data.content() != Data.Content.DATABASE || data.timeline() == 1) {
            return;
        }
        try {
            var noted = promotions();
            var all = noted.completedFrom(directory.stream(data.timeline()));
            if (!all.equals(noted)) {
                TextFiles.write(resource.data().resolve(Promotions.FILE), all.text());
            }
        } catch (IOException failure) {
            Log.write("cannot note the beginning of its timeline: " + Failures.describe(failure));
        }
    }

    private Promotions promotions() {
        return Promotions.parse(TextFiles.read(resource.data().resolve(Promotions.FILE)));
    }

    /** Asks the replicas at the same time. One that does not answer is left out. */
    public void askReplicas(Step.AskReplicas step, long timelineStart) throws IOException {
        var questions = new TreeMap<String, Process>();
        for (String node : step.nodes()) {
            questions.put(node, programs.begin("timeout", "3", programs.of(step.record().version(), "psql"), "-XqAtw",
                    "-c", RECEIVED.formatted(timelineStart),
                    resource.address(node, step.record().port(), CopyJobs.APPLICATION)));
        }
        var answers = new TreeMap<String, Long>();
        questions.forEach((node, question) -> {
            try {
                answers.put(node, Long.parseLong(programs.finish(question, "psql")));
            } catch (IOException | NumberFormatException failure) {
                Log.write(node + " does not say where its WAL ends: " + failure.getMessage());
            }
        });
        received = Optional.of(answers);
    }

    /** Adds a comparison to the primary's answer. The copy has just been observed, and receives nothing. */
    public Source compare(PrimaryRecord record, Data data, Source answer) {
        try {
            var own = directory.stream(data.timeline());
            var layout = directory.controlFile().pages(resource.data());
            long end = directory.walEnd();
            // A backup may still have to get its WAL.
            long reached = data.has(Data.Flag.BACKUP) ? 0
                    : Math.max(data.control().reached(), directory.controlFile().checkpoint());
            var notes = directory.confirmations(data);
            var compared = comparisons.to(List.of(record.withMembers(List.of()), reached, directory.walStamp()),
                    () -> compare(record, own, layout, end, reached, notes));
            if (compared.filter(one -> one.expires().isBefore(Clock.MONOTONIC.now())).isPresent()) {
                comparisons.forget();
            }
            return compared.map(one -> answer.with(one.comparison()))
                    .orElseGet(() -> new Source(Source.COMPARING, answer.oldestWal()));
        } catch (IOException failure) {
            return new Source("cannot compare its WAL with that of " + record.primary() + ": "
                    + Failures.describe(failure), answer.oldestWal());
        }
    }

    private Compared compare(PrimaryRecord record, WalStream own, WalPages layout, long end, long reached,
            Confirmations notes) throws IOException {
        var began = Clock.MONOTONIC.now();
        var fields = query(record, STATE.formatted(ORDER, Promotions.FILE, record.system())).split("\\|", -1);
        if (fields.length != 7) {
            throw new IOException("its server has another database");
        }
        // A slow clock would date the copy's commits before an order that they follow.
        long lagMillis = Math.max(0, Long.parseLong(fields[6].strip()) - Instant.now().toEpochMilli());
        var timelines = Timelines.parse(Integer.parseInt(fields[0], 16),
                new String(Base64.getMimeDecoder().decode(fields[2]), UTF_8));
        var theirs = new WalStream(layout, timelines, List.of(fields[4].strip().split(" ")), (segment, offset) ->
                Base64.getMimeDecoder().decode(query(record, CHUNK.formatted(segment, offset))));
        var order = Optional.of(ORDER_FORM.matcher(fields[3].strip())).filter(Matcher::matches)
                .map(form -> new Comparison.Order(Long.parseLong(form.group(1)),
                        Instant.ofEpochMilli(Long.parseLong(form.group(2)) - lagMillis)));
        var comparison = new WalComparison(own, promotions(), theirs, Promotions.parse(fields[5]),
                Long.parseLong(fields[1])).compare(end, reached, notes, order);
        var now = Clock.MONOTONIC.now();
        return new Compared(comparison,
                now.plus(COMPARISON_LASTS).plus(began.until(now).multipliedBy(PAUSES_A_COMPARISON)));
    }

    /** The answer goes through a file, since it does not fit into a pipe. */
    private String query(PrimaryRecord record, String statement) throws IOException {
        Path output = Files.createTempFile(resource.work(), "answer", "");
        try {
            programs.output(programs.of(record.version(), "psql"), "-XqAtw", "-o", output.toString(), "-c", statement,
                    resource.address(record.primary(), record.port(), CopyJobs.APPLICATION)
                            + " target_session_attrs=primary");
            return Files.readString(output);
        } finally {
            Files.delete(output);
        }
    }
}
