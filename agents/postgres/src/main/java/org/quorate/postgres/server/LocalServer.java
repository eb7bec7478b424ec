package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Password;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.ProcessOwner;
import org.quorate.time.Clock;

/** Observes and operates the server of the data directory. */
public final class LocalServer {
    private static final Duration LAUNCH = Duration.ofSeconds(2);

    private final Resource resource;
    private final Programs programs;
    private final DataDirectory directory;
    private final ServerConfig config;
    private final Sessions sessions;
    private final ConfigGuard guard;
    private final Children children = new Children();
    /** Has the pid of the server that the cluster has started, until that is told to stop. */
    private final Path serving;
    /** The server that this supervisor has started last; it takes a moment to write its pid file. */
    private Optional<Process> launched = Optional.empty();
    /** The same, until it is told to stop. Only its parent learns why a process has ended. */
    private Optional<Launcher.Launched> child = Optional.empty();
    /** These three are of the last observation. */
    private Optional<Postmaster> postmaster = Optional.empty();
    private Children.Found found = Children.Found.NONE;
    private List<Proc> orphans = List.of();
    /** The postmaster that has failed the last probe. */
    private Optional<Proc> silent = Optional.empty();
    private Wiring wiring;
    /** A server ignores a reload while its configuration has a mistake, so that is repeated after the correction. */
    private boolean reloadIgnored;
    /** Whether the files have been reviewed in this call. */
    private boolean reviewed;

    /** Takes up a server that runs already. */
    public LocalServer(Resource resource, Programs programs, DataDirectory directory) {
        this.resource = resource;
        this.programs = programs;
        this.directory = directory;
        config = new ServerConfig(resource, programs);
        sessions = new Sessions(resource, directory);
        guard = new ConfigGuard(resource, programs, config, sessions);
        serving = resource.work().resolve("serving");
        wiring = config.inherited();
    }

    /** Sets the password that {@link #ensureRole} gives the role. */
    public void wantPassword(String text) {
        sessions.want(new Credential(Password.CURRENT, text));
    }

    /** The password that the role had at the last check that could tell. */
    public Optional<Password> acceptedPassword() {
        return sessions.accepted();
    }

    /** Admits the role only from these sources, and applies cluster.conf, at once or from the next start on. */
    public void apply(List<String> sources, SharedSettings shared) throws IOException {
        config.admit(sources, shared.rules());
        boolean changed = config.sources().share(shared.settings());
        locate();
        if (postmaster.isPresent() && isOurs() && config.writeHba(directory.version()) | changed) {
            reload();
        }
    }

    /**
     * Whether the administrator has restricted the server to {@code localhost}.
     *
     * @param reads whether to read the files if that is not known yet
     */
    public boolean listensLocally(boolean reads) {
        if (reads && config.listening().isLocal().isEmpty()) {
            try {
                config.listening().linesFor(config.read(directory.version(), List.of("listen_addresses"))
                        .get("listen_addresses"));
            } catch (IOException _) {
                // The start falls back on the valid copy of the files, which may have that setting.
                return TextFiles.read(resource.data().resolve(ValidCopy.SETTINGS))
                        .contains("listen_addresses = 'localhost'");
            }
        }
        return config.listening().isLocal().orElse(false);
    }

    /** Makes such a server listen on these too. One that runs reports that it needs a restart. */
    public void listenAlsoOn(List<String> addresses) throws IOException {
        if (config.listening().add(addresses) && postmaster.isPresent() && isOurs()) {
            reload();
        }
    }

    /** What is wrong with the configuration files; else empty. */
    public String fileFault() {
        return guard.fault().isEmpty() ? config.rulesFault() : guard.fault();
    }

    /** Whether the server accepted connections at the last observation, and has not been told to stop. */
    public boolean isReady() {
        return postmaster.filter(one -> one.status().equals("ready")).isPresent() && Files.exists(serving);
    }

    /** Changes whenever the server reads its files; empty without a connection. */
    public String stamp() {
        return sessions.loadTime().map(time -> Integer.toHexString(time.hashCode())).orElse("");
    }

    /** Logs in as the supervisor does after a restart. For any thread. */
    public void logInAgain() throws IOException {
        sessions.logInAgain(Postmaster.of(resource.data()).orElseThrow(() -> new IOException("no server runs")));
    }

    /** A call begins, so slots and settings are read anew. */
    public void begin() {
        sessions.forgetUpkeep();
        reviewed = false;
    }

    /** Finds out whether the server hangs. Only a check gives one that has hung another chance. */
    public void probe(boolean check) {
        silent = Postmaster.of(resource.data()).filter(one -> !check && silent.equals(Optional.of(one.process()))
                || !one.answers(resource.data())).map(Postmaster::process);
    }

    /** The rules for clients in pg_hba.conf, as of the last check. */
    public List<String> clientRules() {
        return guard.clientRules();
    }

    /** Looks for the postmaster. That must precede the reading of the control file, which a start changes. */
    public void locate() {
        var before = postmaster.map(Postmaster::process);
        postmaster = Postmaster.of(resource.data());
        if (!postmaster.map(Postmaster::process).equals(before)) {
            sessions.close();
        }
    }

    /** The facts, after {@link #locate}. Slots and settings are read only for a check. */
    public Server observe(Data data, boolean check) throws IOException {
        found = postmaster.map(one -> children.of(one.process())).orElse(Children.Found.NONE);
        var sinceCrash = postmaster.isEmpty() && launched.filter(Process::isAlive).isEmpty() && child.isPresent()
                ? Launcher.sinceCrash(child.get()) : Optional.<Duration>empty();
        var phase = phase(data);
        boolean hangs = silent.isPresent() && silent.equals(postmaster.map(Postmaster::process));
        var session = postmaster.filter(_ -> !hangs && (phase == Phase.PRIMARY || phase == Phase.STANDBY))
                .flatMap(one -> sessions.observe(one, phase == Phase.PRIMARY, check,
                        found.startup().filter(_ -> found.receiver().isEmpty()).map(startup -> () -> wake(startup))));
        if (session.flatMap(Session::upkeep).isPresent() && !reviewed && isOurs()) {
            reviewed = true;
            review(sessions.files());
        }
        long replaying = found.segment().filter(_ -> data.content() == Data.Content.DATABASE)
                .map(name -> WalFiles.segmentStart(name, directory.controlFile().segmentBytes())).orElse(0L);
        return new Server(phase, isOurs(), hangs, postmaster.map(Postmaster::port).orElse(0), wiring,
                new Server.Helpers(receiver(session.isPresent()), found.senders(), replaying), sessions.checkpoints(),
                session, sinceCrash);
    }

    /** A failure is no fault of the server, and the next check tries again. */
    private void review(FileSettings files) {
        try {
            if (files.mistake().isEmpty()) {
                config.useRestoreCommand(files.common().getOrDefault("restore_command", ""));
            }
            if (guard.review(directory.version(), files) || reloadIgnored) {
                reload();
            }
        } catch (IOException failure) {
            Log.write("cannot review the configuration files: " + Failures.describe(failure));
        }
    }

    /** {@code pg_ctl restart} keeps the arguments, and a pid can be used again, so both must match. */
    private boolean isOurs() {
        return Files.exists(serving) && postmaster.map(Postmaster::process).map(process -> {
            // A process that is just exiting has no arguments.
            String arguments = process.title();
            return (arguments.isEmpty() || arguments.contains("config_file=" + config.entry()))
                    && Proc.named(TextFiles.read(serving)).equals(Optional.of(process));
        }).orElse(true);
    }

    /** A receiver's title says "streaming" only after its first new WAL, which an idle primary may never send. */
    private Server.Receiver receiver(boolean answers) {
        if (found.receiver().isEmpty()) {
            return Server.Receiver.NONE;
        }
        return found.streams() || answers && sessions.receives() ? Server.Receiver.STREAMING
                : Server.Receiver.CONNECTING;
    }

    private Phase phase(Data data) throws IOException {
        orphans = List.of();
        if (postmaster.isEmpty()) {
            if (launched.filter(Process::isAlive).isPresent() && Files.exists(serving)) {
                return Phase.STARTING;
            }
            // The pid file or the whole directory may have been removed under the server.
            var lost = Proc.named(TextFiles.read(resource.work().resolve("served"))).stream()
                    .filter(process -> ProcessOwner.isOurs(process.pid()))
                    .filter(process -> process.title().contains("config_file=" + config.entry()))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.children().stream()));
            orphans = Stream.concat(lost, Proc.all().filter(process -> process.serves(resource.data()))).toList();
            return orphans.isEmpty() ? Phase.ABSENT : Phase.ORPHANS;
        }
        launched = Optional.empty();
        return switch (postmaster.get().status()) {
            case "stopping" -> Phase.STOPPING;
            case "ready" -> data.control().state() == Control.State.IN_PRODUCTION ? Phase.PRIMARY : Phase.STANDBY;
            default -> found.startup().isPresent() ? Phase.RECOVERING : Phase.STARTING;
        };
    }

    private boolean wake(Proc startup) {
        try {
            programs.signal("HUP", startup.pid());
            return Sessions.sleepsAgain(startup);
        } catch (IOException _) {
            return false;
        }
    }

    /** The postmaster at the last observation. */
    public Optional<Proc> process() {
        return postmaster.map(Postmaster::process).or(() -> launched.map(process -> new Proc(process.pid())));
    }

    /** Launches the server. */
    public void start(boolean asStandby, String self) throws IOException {
        started(launcher().start(asStandby, Wiring.DETACHED, self), Wiring.DETACHED);
    }

    /** Launches the primary again after a crash. */
    public void recover(Wiring same, String self) throws IOException {
        started(launcher().again(child.orElseThrow(), same, self), same);
    }

    private Launcher launcher() {
        return new Launcher(resource, programs, directory, config, serving);
    }

    private void started(Launcher.Launched started, Wiring given) {
        wiring = given;
        child = Optional.of(started);
        launched = Optional.of(started.process());
        guard.started(started.onCopy());
    }

    /** Changes the settings of the running server. */
    public void configure(Wiring next, String self) throws IOException {
        boolean unknown = wiring.archive() == Wiring.Archive.UNKNOWN;
        boolean restoring = wiring.archive() == Wiring.Archive.WAL && next.archive() != Wiring.Archive.WAL;
        wiring = new Wiring(Optional.empty(), Wiring.Archive.UNKNOWN, wiring.standbys(), List.of());
        boolean changed = config.write(next, self);
        if (changed || unknown) {
            if (!awaitPostmaster()) {
                return;
            }
            reload();
        }
        if (restoring && next.upstream().isEmpty()) {
            // The archive may hang, as when it was on the node that has failed.
            found.startup().flatMap(startup -> ProcessHandle.of(startup.pid())).stream()
                    .flatMap(ProcessHandle::descendants).filter(one -> one.info().command().orElse("")
                            .endsWith("/timeout")).flatMap(ProcessHandle::descendants).toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
        wiring = next;
    }

    private void reload() throws IOException {
        guard.beforeReload(directory.version());
        var before = sessions.loadTime();
        programs.signal("HUP", postmaster.orElseThrow().process().pid());
        reloadIgnored = !sessions.awaitReload(before);
    }

    /** A server that was just launched takes no signal before it has a pid file, and may have read its files. */
    private boolean awaitPostmaster() {
        var deadline = Clock.MONOTONIC.now().plus(LAUNCH);
        while (postmaster.isEmpty() && launched.filter(Process::isAlive).isPresent()
                && Clock.MONOTONIC.now().isBefore(deadline)) {
            LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
            locate();
        }
        return postmaster.isPresent();
    }

    /** Tells the server to end. */
    public void stop(Step.Force force) throws IOException {
        child = Optional.empty();
        Files.deleteIfExists(serving);
        sessions.close();
        if (force == Step.Force.KILL || postmaster.isEmpty()) {
            // The children are listed first, since they have no parent afterwards.
            var all = process().stream().flatMap(one -> Stream.concat(Stream.of(one), one.children().stream()));
            Stream.concat(all, orphans.stream()).toList().forEach(Proc::kill);
            launched = Optional.empty();
        } else {
            programs.signal(force == Step.Force.FAST ? "INT" : "QUIT", postmaster.get().process().pid());
        }
    }

    /** Ends the WAL receiver. It writes what it has received, and is not started again without a source. */
    public void stopReceiver() throws IOException {
        for (var receiver : found.receiver().stream().toList()) {
            programs.signal("TERM", receiver.pid());
            if (receiver.state() == 'T') {
                programs.signal("CONT", receiver.pid());
            }
        }
    }

    /** Ends the WAL senders of other consumers than the replicas. */
    public void endForeignSenders() {
        process().stream().flatMap(Children::foreignSenders).flatMap(sender -> ProcessHandle.of(sender.pid()).stream())
                .forEach(ProcessHandle::destroy);
    }

    /** The archiver would look for new work only after a minute. */
    public void wakeArchiver() throws IOException {
        for (var archiver : process().stream().flatMap(Children::archiver).toList()) {
            programs.signal("HUP", archiver.pid());
        }
    }

    /** Asks for the promotion, which needs no connection. */
    public void promote() throws IOException {
        programs.output(programs.of(directory.version(), "pg_ctl"), "promote", "-s", "-W", "-D",
                resource.data().toString());
    }

    /** Begins checkpoints. */
    public void checkpoint(int times) {
        postmaster.ifPresent(one -> sessions.checkpoint(one, times));
    }

    /** Creates the role, or gives it the wanted password. */
    public void ensureRole() throws IOException {
        sessions.ensureRole();
    }

    /** Ends a pause of the replay. */
    public void resumeReplay() throws IOException {
        sessions.give(queries -> queries.call("pg_wal_replay_resume"));
    }

    /** Creates a physical slot. */
    public void createSlot(String name, boolean keepsWal) throws IOException {
        sessions.give(queries -> queries.call("pg_create_physical_replication_slot", Sql.literal(name),
                Boolean.toString(keepsWal)));
    }

    /** Advances a physical slot. */
    public void advanceSlot(String name, long position) throws IOException {
        sessions.give(queries -> queries.call("pg_replication_slot_advance", Sql.literal(name),
                "'0/0'::pg_lsn + " + position));
    }

    /** Drops a slot. */
    public void dropSlot(String name) throws IOException {
        sessions.give(queries -> queries.call("pg_drop_replication_slot", Sql.literal(name)));
    }

    /** Drops a slot, even if it is in use. */
    public void giveUpSlot(String name) throws IOException {
        sessions.give(queries -> queries.giveUpSlot(name));
    }

    /** Bounds the WAL that slots may keep, unless the administrator has done that. */
    public void boundSlots(long bytes) throws IOException {
        sessions.forgetUpkeep();
        if (config.bound(bytes)) {
            reload();
        }
    }

    /** A valid configuration file with the administrator's {@code restore_command}, if there is one. */
    public Optional<Path> archiveConfig() throws IOException {
        guard.beforeReload(directory.version());
        return config.read(directory.version(), List.of("restore_command")).get("restore_command").isEmpty()
                ? Optional.empty() : Optional.of(config.sources().chosen());
    }
}
