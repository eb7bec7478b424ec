package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;

/** Observes the data directory, and keeps the cluster's files in it. */
public final class DataDirectory {
    static final String MARK = "quorate.generation";
    static final String STANDBY_SIGNAL = "standby.signal";
    static final String LOST_AND_FOUND = "lost+found";
    static final String WAL = "pg_wal";
    static final String CLONE_REQUEST = "quorate.clone";
    static final String PROMOTE_REQUEST = "quorate.promote";
    static final List<String> REQUESTS = List.of(PROMOTE_REQUEST, CLONE_REQUEST);

    private static final String SLOTS = "quorate.slots";
    private static final String RESERVED = "# The cluster has used this timeline for another history.\n";
    private static final Map<String, Data.Flag> FLAGS = Map.of(STANDBY_SIGNAL, Data.Flag.STANDBY_SIGNAL,
            "backup_label", Data.Flag.BACKUP, "recovery.signal", Data.Flag.RECOVERY_SIGNAL,
            PROMOTE_REQUEST, Data.Flag.PROMOTE_REQUEST, CLONE_REQUEST, Data.Flag.CLONE_REQUEST);
    private static final Pattern HISTORY = Pattern.compile("[0-9A-F]{8}\\.history");

    private final Path data;
    private final Path work;
    private final Programs programs;
    private final Parts parts;
    private final ConfirmationsFile confirmations;
    /** The bytes from which the two fields below were read. Running pg_controldata each time would be slow. */
    private byte[] controlBytes = {};
    private Optional<ControlFile> controlFile = Optional.empty();
    private Control control = Control.NONE;

    /** For this resource. */
    public DataDirectory(Resource resource, Programs programs) {
        data = resource.data();
        work = resource.work();
        this.programs = programs;
        parts = new Parts(data);
        confirmations = new ConfirmationsFile(data);
    }

    /**
     * The facts.
     *
     * @param timeline that of the record
     * @param readsWal whether to look into pg_wal, which must not grow meanwhile
     */
    public Data observe(int timeline, boolean readsWal) throws IOException {
        var names = TextFiles.names(data);
        var flags = flags();
        var content = content(names);
        if (content != Data.Content.DATABASE) {
            return Data.of(content, flags);
        }
        readControl();
        int own = timeline();
        return new Data(content, control, mark(), flags, own, forks(timeline), forks(own).getOrDefault(timeline, 0L),
                TextFiles.read(data.resolve(SLOTS)).lines().toList(), onDisk(flags, readsWal));
    }

    /** A backup may get its WAL from elsewhere, and a rewind changes the files under the reader. */
    private Inventory.OnDisk onDisk(List<Data.Flag> flags, boolean readsWal) throws IOException {
        boolean restoring = Stream.of(Data.Flag.BACKUP, Data.Flag.RECOVERY_SIGNAL, Data.Flag.REWINDING)
                .anyMatch(flags::contains);
        var wal = Inventory.Condition.WHOLE;
        long end = 0;
        if (readsWal && !restoring) {
            var pages = controlFile().pages(data.resolve(WAL));
            long checkpoint = controlFile().checkpoint();
            if (pages.endOfRecord(checkpoint).isEmpty()) {
                wal = pages.segments().isEmpty() ? Inventory.Condition.MISSING : Inventory.Condition.MISMATCHED;
            } else {
                end = control.state() == Control.State.SHUT_DOWN && !pages.continuesAfter(checkpoint, control.reached())
                        ? control.reached() : pages.reachableFrom(checkpoint);
            }
        }
        return new Inventory.OnDisk(parts.observe(control.version(), moment(), wal, restoring), end,
                restoring ? "" : parts.owner());
    }

    /** The facts that are left when {@link #observe} has failed. */
    public Data unreadable() {
        return new Data(Data.Content.OTHER, Control.NONE, mark(), flags(), 0, new TreeMap<>(), 0, List.of());
    }

    private Optional<Mark> mark() {
        return Mark.parse(TextFiles.read(data.resolve(MARK)));
    }

    private List<Data.Flag> flags() {
        var flags = FLAGS.keySet().stream().filter(name -> Files.exists(data.resolve(name))).map(FLAGS::get)
                .collect(Collectors.toCollection(ArrayList::new));
        if (Files.exists(data.resolveSibling(data.getFileName() + ".rewinding"))) {
            flags.add(Data.Flag.REWINDING);
        }
        String lastStart = TextFiles.read(data.resolve("postmaster.opts"));
        if (!lastStart.isBlank() && !lastStart.contains("config_file=" + work.getParent())) {
            flags.add(Data.Flag.STARTED_BY_HAND);
        }
        return flags;
    }

    private Data.Content content(List<String> names) throws IOException {
        if (names.contains(Staging.COMPLETE) || names.contains(Staging.MOVING)) {
            return Data.Content.CLONE;
        }
        if (names.contains(Staging.DISCARDED)) {
            return Data.Content.EMPTY;
        }
        if (names.contains("PG_VERSION")) {
            return Data.Content.DATABASE;
        }
        return List.of(LOST_AND_FOUND, WAL, CLONE_REQUEST, Staging.FILLING).containsAll(names)
                && Staging.isBare(data.resolve(WAL)) ? Data.Content.EMPTY : Data.Content.OTHER;
    }

    private void readControl() throws IOException {
        for (int attempt = 1;; attempt++) {
            try {
                byte[] bytes = Files.readAllBytes(data.resolve("global/pg_control"));
                if (!Arrays.equals(bytes, controlBytes)) {
                    var file = ControlFile.parse(programs.output(programs.of(version(), "pg_controldata"), "-D",
                            data.toString()));
                    control = file.control(version(), data.resolve(WAL));
                    controlFile = Optional.of(file);
                    controlBytes = bytes;
                } else if (control.reached() == controlFile().checkpoint()) {
                    // pg_wal may have been mounted since.
                    control = controlFile().control(version(), data.resolve(WAL));
                }
                return;
            } catch (IOException failure) {
                // The server may have been writing it.
                if (attempt == 2) {
                    throw failure;
                }
            }
        }
    }

    /** The control file at the last observation of a database. */
    public ControlFile controlFile() {
        return controlFile.orElseThrow();
    }

    /** PostgreSQL's major version; 0 if there is none. */
    public int version() {
        String text = TextFiles.read(data.resolve("PG_VERSION")).strip();
        return text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
    }

    private int timeline() throws IOException {
        return TextFiles.names(data.resolve(WAL)).stream().filter(WalFiles::isSegment)
                .mapToInt(name -> Integer.parseInt(name, 0, 8, 16)).reduce(control.timeline(), Math::max);
    }

    SortedMap<Integer, Long> forks(int timeline) {
        return timelines(timeline).forks();
    }

    Timelines timelines(int timeline) {
        return Timelines.parse(timeline, TextFiles.read(data.resolve(WAL).resolve(WalFiles.historyName(timeline))));
    }

    /** The WAL of a database that has just been observed with this timeline. */
    WalStream stream(int timeline) throws IOException {
        return controlFile().pages(data.resolve(WAL)).stream(timelines(timeline));
    }

    /** Where that WAL ends, by the headers of its pages. */
    long walEnd() throws IOException {
        return controlFile().pages(data.resolve(WAL)).end();
    }

    /** Changes with each file in pg_wal. */
    List<String> walStamp() throws IOException {
        return TextFiles.names(data.resolve(WAL)).stream().filter(WalFiles::isSegment).sorted()
                .map(name -> name + data.resolve(WAL).resolve(name).toFile().lastModified()).toList();
    }

    /** The commits of a server that somebody else has started wait for no replica, so that voids the notes. */
    Confirmations confirmations(Data observed) {
        return observed.has(Data.Flag.STARTED_BY_HAND) ? Confirmations.NONE : confirmations.read();
    }

    /** Replaces the notes on the copy's commits. */
    public void note(Step.NoteConfirmed step) throws IOException {
        if (step.awaited()) {
            confirmations.write(step.all());
        } else {
            confirmations.writeLater(step.all());
        }
    }

    /** Replaces the mark. */
    public void write(Mark mark) throws IOException {
        write(data, mark);
    }

    static void write(Path directory, Mark mark) throws IOException {
        if (mark.needsStandbySignal()) {
            signalStandby(directory);
        }
        TextFiles.write(directory.resolve(MARK), mark.text() + "\n");
    }

    private static void signalStandby(Path directory) throws IOException {
        if (!Files.exists(directory.resolve(STANDBY_SIGNAL))) {
            TextFiles.write(directory.resolve(STANDBY_SIGNAL), "");
        }
    }

    /** Replaces the list of the primary's slots. */
    public void rememberSlots(List<String> names) throws IOException {
        TextFiles.write(data.resolve(SLOTS), names.stream().map(name -> name + "\n").collect(Collectors.joining()));
    }

    /** Creates {@code quorate.clone}. */
    public void requestClone() throws IOException {
        TextFiles.write(data.resolve(CLONE_REQUEST), "");
    }

    /** Creates {@code quorate.promote}, unless there is no database: the file would keep a clone out. */
    public void requestPromotion() throws IOException {
        if (version() > 0) {
            TextFiles.write(data.resolve(PROMOTE_REQUEST), "");
        }
    }

    /**
     * Makes the next promotion take a number beyond this timeline. PostgreSQL takes the first that has no history, and
     * does not follow one that names no parent.
     */
    public void reserveTimelines(int last) throws IOException {
        for (int number = timeline() + 1; number <= last; number++) {
            var history = data.resolve(WAL).resolve(WalFiles.historyName(number));
            if (!Files.exists(history)) {
                TextFiles.write(history, RESERVED);
            }
        }
    }

    /** Notes that the parts of the database belong together, and to this node. A full disk must stop no server. */
    public void stamp(String self) {
        stamp(self, false);
    }

    private String moment() {
        return control.timeline() + "-" + controlFile.map(ControlFile::checkpoint).orElse(0L);
    }

    private void stamp(String self, boolean stopped) {
        try {
            parts.stamp(self, control.version(), moment());
            if (stopped) {
                parts.noteStop(control.version(), moment());
            }
        } catch (IOException failure) {
            Log.write("cannot stamp the tablespaces: " + Failures.describe(failure));
        }
    }

    /**
     * Stamps the parts after a call, unless that would cover up what has happened to the copy.
     *
     * @param stops whether the call stops the instance
     */
    public void restamp(Facts facts, String self, boolean stops) {
        var disk = facts.data().onDisk();
        if (!disk.parts().isEmpty() && facts.job().state() == Job.State.NONE
                && (disk.owner().equals(self) || facts.server().ours() && facts.server().session().isPresent())
                && disk.parts().stream().allMatch(part -> part.condition() == Inventory.Condition.WHOLE)) {
            stamp(self, stops && facts.server().is(Server.Phase.ABSENT)
                    && (control.state() == Control.State.SHUT_DOWN
                            || control.state() == Control.State.SHUT_DOWN_IN_RECOVERY));
        }
    }

    /** Bytes from the end of the WAL of a database that has just been observed, if they are of this timeline. */
    Optional<WalReader.Sample> sample(int timeline) throws IOException {
        return timeline() == timeline ? new WalReader(stream(timeline)).sample(walEnd()) : Optional.empty();
    }

    /** Removes the administrator's requests, and what {@link #reserveTimelines} has written for them. */
    public void removeRequests() throws IOException {
        for (String name : TextFiles.names(data.resolve(WAL))) {
            if (HISTORY.matcher(name).matches() && TextFiles.read(data.resolve(WAL).resolve(name)).equals(RESERVED)) {
                Files.delete(data.resolve(WAL).resolve(name));
            }
        }
        remove(data, REQUESTS);
    }

    static void remove(Path directory, List<String> names) throws IOException {
        for (String name : names) {
            Files.deleteIfExists(directory.resolve(name));
        }
        TextFiles.sync(directory);
    }

    /** A standby would follow the newest history, and drop its own WAL beyond that fork. It is fetched again. */
    public void forgetLaterTimelines() throws IOException {
        int timeline = timeline();
        for (String name : TextFiles.names(data.resolve(WAL))) {
            if (HISTORY.matcher(name).matches() && Integer.parseInt(name, 0, 8, 16) > timeline) {
                Files.delete(data.resolve(WAL).resolve(name));
            }
        }
    }

    /** Makes the directory fit for the start of a server; none runs. */
    public void prepareStart(boolean asStandby) throws IOException {
        if (flags().contains(Data.Flag.STARTED_BY_HAND)) {
            confirmations.remove();
        }
        forgetLaterTimelines();
        for (var directory : List.of(data, data.resolve(WAL))) {
            takeOverLostAndFound(directory.resolve(LOST_AND_FOUND));
        }
        if (asStandby) {
            signalStandby(data);
        } else {
            remove(data, List.of(STANDBY_SIGNAL));
        }
    }

    /** No backup can be taken of a directory that only root can read. fsck creates it again if it needs one. */
    private static void takeOverLostAndFound(Path folder) {
        if (Files.isDirectory(folder) && !Files.isReadable(folder) && !folder.toFile().delete()) {
            Log.write("no replica can be cloned from this node until " + folder + " is removed");
        }
    }
}
