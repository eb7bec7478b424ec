package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;

/**
 * Runs the one job of an instance. The long part of a clone or rewind is a process of its own, which outlives the
 * supervisor. Work on local files runs in a thread, and a new supervisor takes it up again.
 */
public final class CopyJobs {
    /** As {@code application_name}, so that a copy never counts as a replica that confirms commits. */
    static final String APPLICATION = "quorate_copy";
    private static final String QUESTION = """
            select system_identifier, timeline_id, (select min(substr(name, 9)) from pg_ls_dir('pg_wal', true, false)
                name where name ~ '^[0-9A-F]{24}$'), bytes_per_wal_segment
            from pg_control_system(), pg_control_checkpoint(), pg_control_init();
            select pg_tablespace_location(oid) from pg_tablespace where pg_tablespace_location(oid) like '/%'""";
    /** A file that the primary has removed since shows nothing, and neither does a primary on another timeline. */
    private static final String COMPARISON = """
            select (left(pg_walfile_name(pg_current_wal_flush_lsn()), 8) = left('%1$s', 8)
                and (pg_current_wal_flush_lsn() - '0/0' <= %2$s
                    or encode(pg_read_binary_file('pg_wal/%1$s', %3$s, length('%4$s') / 2, true), 'hex') <> '%4$s'))
                is true;
            """;
    private static final String RESERVATION = """
            select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = '%1$s';
            select pg_create_physical_replication_slot('%1$s', true)""";
    /** The first line of the note has the job's kind and generation, the second its pid, the third its exit status. */
    private static final String SCRIPT = "note=$1; shift; echo $$ >> \"$note\"; \"$@\"; echo $? >> \"$note\"";

    private final Resource resource;
    private final Programs programs;
    private final DataDirectory directory;
    private final Staging staging;
    private final Path note;
    /** Has the node's {@link OwnFiles} during a job. */
    private final Path saved;
    /** The tablespaces of the primary when it was last asked. */
    private List<Path> tablespaces = List.of();
    private Optional<Thread> worker = Optional.empty();
    /** The job of the worker. Once it has started a process, the note counts instead. */
    private volatile Job local = Job.NONE;

    private interface Work {
        void run() throws IOException;
    }

    /** Takes up the process of an earlier supervisor, if there is one. */
    public CopyJobs(Resource resource, Programs programs, DataDirectory directory) {
        this.resource = resource;
        this.programs = programs;
        this.directory = directory;
        staging = new Staging(resource);
        note = resource.work().resolve("job");
        saved = resource.work().resolve("saved");
    }

    /** The job's state. */
    public Job observe() {
        if (!local.equals(Job.NONE)) {
            return local;
        }
        boolean runs = process().isPresent();
        var lines = TextFiles.read(note).lines().toList();
        if (lines.isEmpty()) {
            return Job.NONE;
        }
        var words = lines.getFirst().split(" ");
        var kind = Job.Kind.valueOf(words[0]);
        // A rewind that has found nothing to do leaves a copy that cannot follow.
        boolean done = lines.size() > 2 && lines.get(2).equals("0")
                && Files.exists((kind == Job.Kind.CLONE ? staging.filling() : resource.data()).resolve("backup_label"));
        return new Job(kind, runs ? Job.State.RUNNING : done ? Job.State.SUCCEEDED : Job.State.FAILED,
                Integer.parseInt(words[1]), "the " + words[0].toLowerCase(Locale.ROOT) + " has failed; see "
                        + resource.options().log());
    }

    /** The process of the job, while it runs. */
    public Optional<Proc> process() {
        return TextFiles.read(note).lines().skip(1).findFirst().flatMap(Proc::named)
                .filter(process -> process.worksIn(resource.work()));
    }

    /**
     * Asks the record's primary, by libpq, so that the options of the connection mean what they do for a replica.
     *
     * @param data the last observation of the directory
     */
    public Source ask(PrimaryRecord record, Data data) {
        List<String> lines;
        try {
            var sample = data.control().system().equals(record.system()) ? directory.sample(record.timeline())
                    : Optional.<WalReader.Sample>empty();
            String comparison = sample.map(one -> COMPARISON.formatted(one.segment(), one.position(), one.offset(),
                    one.bytes())).orElse("select false;");
            lines = programs.output(programs.of(record.version(), "psql"), "-XqAtw", "-c", comparison + QUESTION,
                    address(record) + " connect_timeout=3").lines().toList();
        } catch (IOException failure) {
            return new Source("cannot copy from " + record.primary() + ": " + failure.getMessage(), 0);
        }
        var fields = lines.get(1).split("\\|");
        tablespaces = lines.stream().skip(2).map(Path::of).toList();
        if (!fields[0].equals(record.system())) {
            return new Source("the server on " + record.primary() + " has another database", 0);
        }
        return new Source(Integer.parseInt(fields[1]) < record.timeline()
                ? "waiting for the first checkpoint of " + record.primary() : "",
                WalFiles.segmentStart("00000000" + fields[2], Long.parseLong(fields[3])),
                lines.getFirst().equals("t"));
    }

    private String address(PrimaryRecord record) {
        return resource.address(record.primary(), record.port(), APPLICATION) + " target_session_attrs=primary";
    }

    /** Begins a clone; the primary has just been asked. */
    public void clone(Step.StartClone step) {
        var record = step.record();
        inBackground(Job.Kind.CLONE, record.generation(), () -> {
            saveOwnFiles();
            staging.prepare(tablespaces, record.version(), step.mayDropOld());
            // A restore would write into the directories of the old copy's tablespaces.
            boolean byCommand = step.byCommand() && !resource.cloneCommand().isBlank() && tablespaces.isEmpty();
            var slot = Optional.of(step.slot()).filter(name -> reserve(record, name));
            launch(Job.Kind.CLONE, record.generation(), byCommand ? restore() : baseBackup(record, slot));
        });
    }

    /** Makes the primary keep its WAL until the clone streams. Without a slot, the clone may still succeed. */
    private boolean reserve(PrimaryRecord record, String slot) {
        try {
            programs.output(programs.of(record.version(), "psql"), "-XqAtw", "-c", RESERVATION.formatted(slot),
                    address(record));
            return true;
        } catch (IOException failure) {
            Log.write("cloning without a slot: " + Failures.describe(failure));
            return false;
        }
    }

    private List<String> restore() throws IOException {
        Files.createDirectory(staging.filling());
        return List.of("env", "PGDATA=" + staging.filling(), "sh", "-ec",
                resource.cloneCommand() + "\nsync -f \"$PGDATA\"");
    }

    private List<String> baseBackup(PrimaryRecord record, Optional<String> slot) throws IOException {
        var command = new ArrayList<>(List.of(programs.of(record.version(), "pg_basebackup"), "-w", "--checkpoint=fast",
                "--no-manifest", "--label=" + APPLICATION, "-D", staging.filling().toString(),
                "--waldir=" + staging.wal().toRealPath().resolve(Staging.FILLING), "-d", address(record)));
        slot.ifPresent(name -> command.add("--slot=" + name));
        tablespaces.forEach(location -> command.add("--tablespace-mapping=" + location.toString().replace("=", "\\=")
                + "=" + location.resolve(Staging.FILLING).toString().replace("=", "\\=")));
        return command;
    }

    /** Begins a rewind. WAL that is missing is fetched by the {@code restore_command} of the file, if one is given. */
    public void rewind(PrimaryRecord record, Optional<Path> archiveConfig) throws IOException {
        var command = new ArrayList<>(List.of(programs.of(record.version(), "pg_rewind"), "--no-ensure-shutdown", "-D",
                resource.data().toString(), "--source-server=" + address(record)));
        archiveConfig.ifPresent(file -> command.addAll(List.of("--restore-target-wal", "--config-file=" + file)));
        saveOwnFiles();
        launch(Job.Kind.REWIND, record.generation(), command);
    }

    /** After a job that has failed, the directory may have lost them already. */
    private void saveOwnFiles() throws IOException {
        if (!Files.exists(saved)) {
            OwnFiles.copy(resource.data(), saved);
        }
    }

    private void launch(Job.Kind kind, int generation, List<String> command) throws IOException {
        TextFiles.write(note, kind + " " + generation + "\n");
        var process = programs.detach(SCRIPT, Stream.concat(Stream.of(note.toString()), command.stream()).toList());
        while (process.isAlive() && TextFiles.read(note).lines().count() < 2) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
    }

    /** Gives the result of the job its mark, and forgets the job. */
    public void accept(Mark mark) throws IOException {
        if (observe().kind() == Job.Kind.CLONE) {
            OwnFiles.copy(saved, staging.filling());
            staging.complete(mark);
        } else {
            OwnFiles.copy(saved, resource.data());
            DataDirectory.remove(resource.data(), DataDirectory.REQUESTS);
            DataDirectory.remove(resource.data(), List.of(Parts.FILE, ConfirmationsFile.NAME));
            DataDirectory.write(resource.data(), mark);
        }
        Files.delete(note);
        Trees.delete(saved);
    }

    /** Begins to replace the old copy by the clone. */
    public void install() {
        inBackground(Job.Kind.INSTALL, 0, staging::install);
    }

    private void inBackground(Job.Kind kind, int generation, Work work) {
        local = new Job(kind, Job.State.RUNNING, generation, "");
        worker = Optional.of(Thread.ofPlatform().daemon().name("copy").start(() -> {
            try {
                work.run();
                local = kind == Job.Kind.INSTALL ? new Job(kind, Job.State.SUCCEEDED, generation, "") : Job.NONE;
            } catch (IOException | RuntimeException failure) {
                local = new Job(kind, Job.State.FAILED, generation, "cannot clone: " + Failures.describe(failure));
            }
        }));
    }

    /** Ends the job, and frees the room that an unfinished clone takes. */
    public void end() throws IOException, InterruptedException {
        if (worker.isPresent()) {
            worker.get().interrupt();
            worker.get().join();
        }
        for (var process = process(); process.isPresent(); process = process()) {
            programs.signal("KILL", -process.get().pid());
        }
        boolean clones = observe().kind() == Job.Kind.CLONE;
        local = Job.NONE;
        Files.deleteIfExists(note);
        if (clones && Files.exists(staging.filling())) {
            staging.remove(tablespaces);
        }
    }
}
