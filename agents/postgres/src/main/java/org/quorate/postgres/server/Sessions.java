package org.quorate.postgres.server;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.quorate.postgres.core.fact.Password;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.Resource;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Keeps the supervisor's connection, so that it is there when all others are in use. */
final class Sessions {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** The pause after a login that failed, each of which the server logs. */
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration RELOAD = Duration.ofSeconds(1);
    private static final int WAKE_LOOKS = 50;

    private final Resource resource;
    private final DataDirectory directory;
    private final UnloggedTables unlogged;
    private Optional<Queries> queries = Optional.empty();
    private Moment notBefore = Clock.MONOTONIC.now();
    /** The last failure that was logged. */
    private String logged = "";
    /** The password that the role was given over this connection. */
    private Optional<Credential> given = Optional.empty();
    /** The one that it should have; empty until the agent has sent it. */
    private Optional<Credential> wanted = Optional.empty();
    /** The one that it was last seen to have. */
    private Optional<Password> accepted = Optional.empty();
    /** It is read once in a check, and again after an order. */
    private Optional<Upkeep> upkeep = Optional.empty();
    /** The files as they were read with it. */
    private FileSettings files = new FileSettings(List.of(), new TreeMap<>());
    private volatile Server.Checkpoints checkpoints = Server.Checkpoints.NONE;

    /** Something to do over the connection. */
    interface Order {
        void give(Queries queries) throws SQLException;
    }

    /** Something to find out over it. */
    interface Question<T> {
        T ask(Queries queries) throws SQLException;
    }

    Sessions(Resource resource, DataDirectory directory) {
        this.resource = resource;
        this.directory = directory;
        unlogged = new UnloggedTables(resource);
    }

    void forgetUpkeep() {
        upkeep = Optional.empty();
    }

    /**
     * The server's answers; empty if it gives none.
     *
     * @param check whether slots and settings are wanted too
     * @param wake  wakes the startup process, if that is to be trusted with the end of the WAL
     */
    Optional<Session> observe(Postmaster postmaster, boolean primary, boolean check, Optional<BooleanSupplier> wake) {
        if (Clock.MONOTONIC.now().isBefore(notBefore)) {
            return Optional.empty();
        }
        boolean fresh = queries.isEmpty();
        try {
            if (fresh) {
                queries = Optional.of(new Queries(connect(postmaster, LIMIT), directory.version()));
            }
            if (check && upkeep.isEmpty()) {
                accepted = queries.get().verifier().map(Credential::kindOf);
                boolean current = wanted.isEmpty()
                        || given.equals(wanted) && accepted.equals(wanted.map(Credential::kind))
                                && queries.get().roleHasRights();
                files = queries.get().files();
                upkeep = Optional.of(queries.get().upkeep(current, files,
                        primary ? new TreeMap<>() : directory.controlFile().limits()))
                        .map(read -> ValidCopy.isIn(resource.data()) ? read.withoutMistake() : read);
                var tables = primary ? unlogged.look(postmaster, directory.version()) : List.<String>of();
                upkeep = upkeep.map(read -> read.withUnlogged(tables));
            }
            var session = primary ? queries.get().sending(upkeep)
                    : new Session(0, Standbys.BLOCKED, List.of(), replay(queries.get(), wake), upkeep);
            logged = "";
            return Optional.of(session);
        } catch (SQLException failure) {
            // 55000: a promotion has ended since the observation. The connection is too precious to give up for that.
            if (!"55000".equals(failure.getSQLState())) {
                lose(failure, fresh);
            }
            return Optional.empty();
        }
    }

    private void lose(SQLException failure, boolean fresh) {
        close();
        String why = Failures.describe(failure) + (failure.getCause() == null ? "" : " " + failure.getCause());
        if (fresh) {
            notBefore = Clock.MONOTONIC.now().plus(PAUSE);
        }
        if (!why.equals(logged)) {
            Log.write("no connection: " + why);
            logged = why;
        }
    }

    private Sql connect(Postmaster postmaster, Duration limit) throws SQLException {
        return new Sql(postmaster, resource.user(), limit);
    }

    /** Opens another connection, and closes it. For any thread. */
    void logInAgain(Postmaster postmaster) throws IOException {
        try {
            connect(postmaster, LIMIT).close();
        } catch (SQLException failure) {
            throw new IOException(Failures.describe(failure), failure);
        }
    }

    FileSettings files() {
        return files;
    }

    /**
     * The startup process may also pause with WAL left, just after the receiver has ended. So it is woken first: if it
     * then pauses again, it has searched pg_wal in vain.
     */
    private static Session.Replay replay(Queries queries, Optional<BooleanSupplier> wake) throws SQLException {
        var replay = queries.replay();
        if (replay.activity() != Session.Activity.EXHAUSTED || replay.received() <= replay.replayed()) {
            return replay;
        }
        return wake.filter(BooleanSupplier::getAsBoolean).isPresent() ? queries.replay() : new Session.Replay(
                replay.received(), replay.replayed(), Session.Activity.WAITING, replay.paused(), replay.hasSource());
    }

    /** Whether a process that has just got a signal sleeps again soon. */
    static boolean sleepsAgain(Proc process) {
        for (int look = 0; look < WAKE_LOOKS && process.state() != 'S'; look++) {
            LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
        }
        return process.state() == 'S';
    }

    void give(Order order) throws IOException {
        forgetUpkeep();
        ask(all -> {
            order.give(all);
            return true;
        });
    }

    <T> T ask(Question<T> question) throws IOException {
        try {
            return question.ask(queries.orElseThrow(() -> new SQLException("the supervisor has no connection")));
        } catch (SQLException failure) {
            throw new IOException(Failures.describe(failure), failure);
        }
    }

    void want(Credential credential) {
        wanted = Optional.of(credential);
    }

    Optional<Password> accepted() {
        return accepted;
    }

    void ensureRole() throws IOException {
        give(all -> all.ensureRole(wanted.orElseThrow().verifier()));
        given = wanted;
        accepted = wanted.map(Credential::kind);
    }

    /** See {@link Queries#receives}; false without a connection. */
    boolean receives() {
        try {
            return queries.isPresent() && queries.get().receives();
        } catch (SQLException failure) {
            lose(failure, false);
            return false;
        }
    }

    /** Empty without a connection. */
    Optional<String> loadTime() {
        try {
            return queries.isEmpty() ? Optional.empty() : Optional.of(queries.get().loadTime());
        } catch (SQLException failure) {
            lose(failure, false);
            return Optional.empty();
        }
    }

    /**
     * Waits until the postmaster has passed a reload on, so that the next observation shows its effect.
     *
     * @return false if it was seen not to
     */
    boolean awaitReload(Optional<String> before) {
        var deadline = Clock.MONOTONIC.now().plus(RELOAD);
        while (before.isPresent() && loadTime().equals(before)) {
            if (!Clock.MONOTONIC.now().isBefore(deadline)) {
                return false;
            }
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        return true;
    }

    Server.Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Uses a second connection, since a checkpoint can take minutes. */
    void checkpoint(Postmaster postmaster, int times) {
        checkpoints = Server.Checkpoints.RUNNING;
        Thread.ofPlatform().daemon().name("checkpoint").start(() -> {
            var result = Server.Checkpoints.NONE;
            try (var sql = connect(postmaster, Duration.ZERO)) {
                for (int i = 0; i < times; i++) {
                    sql.run("checkpoint");
                }
                result = Server.Checkpoints.DONE;
            } catch (SQLException failure) {
                Log.write("a checkpoint has failed: " + Failures.describe(failure));
                LockSupport.parkNanos(PAUSE.toNanos());
            } finally {
                checkpoints = result;
            }
        });
    }

    void close() {
        queries.ifPresent(all -> all.sql().close());
        queries = Optional.empty();
        given = Optional.empty();
        forgetUpkeep();
    }
}
