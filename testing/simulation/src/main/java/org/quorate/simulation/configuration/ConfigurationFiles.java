package org.quorate.simulation.configuration;

import java.io.IOException;
import java.util.Optional;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.core.Candidate;
import org.quorate.simulation.world.FileDisk;

/**
 * ccsd's files on a simulated disk: the same actions in the same order as its own store does them, each of them a step
 * at which its process or its machine may end.
 */
final class ConfigurationFiles {
    static final String LIVE = "cluster.conf";
    private static final String STAGING = "cluster.conf-update";
    private static final String INTERRUPTED = "cluster.conf-interrupted";
    private static final String AGREED = "agreed";
    private static final String AGREED_NEXT = "agreed-next";
    private static final String EDITED = "edited";
    private static final String FRESH = ".new";
    /** Words of a file before what it rests on. */
    private static final int PARTS = 3;

    private final FileDisk disk;
    private final Steps steps;

    /** Told before each action; does not come back when the process has ended. */
    interface Steps {
        void before(String action);
    }

    ConfigurationFiles(FileDisk disk, Steps steps) {
        this.disk = disk;
        this.steps = steps;
    }

    /** As a file holds it. */
    static String text(Candidate candidate) {
        return candidate.cluster() + " " + candidate.version() + " " + candidate.digest();
    }

    private static Candidate candidate(String text) {
        var parts = text.split(" ");
        return new Candidate(parts[0], Integer.parseInt(parts[1]), parts[2]);
    }

    Optional<Candidate> live() {
        return disk.read(LIVE).map(ConfigurationFiles::candidate);
    }

    Optional<Candidate> interrupted() {
        return disk.read(INTERRUPTED).map(ConfigurationFiles::candidate);
    }

    /**
     * A configuration, and what it rests on.
     *
     * @param onDisk whether the file may stay as it is
     */
    record Found(Candidate candidate, Basis basis, boolean onDisk) {}

    /**
     * What ccsd starts with: the file, unless it is unfinished work, torn, or a copy from before the last agreement.
     */
    Optional<Found> found() {
        var live = live();
        var record = disk.read(AGREED);
        if (record.isEmpty()) {
            return live.map(candidate -> new Found(candidate, Basis.UNKNOWN, true));
        }
        var agreed = candidate(record.get());
        var basis = new Basis(Long.parseLong(record.get().split(" ")[PARTS]), true);
        if (isEdited() || live.equals(Optional.of(agreed))) {
            return Optional.of(new Found(agreed, basis, true));
        }
        return live.filter(one -> one.version() > agreed.version())
                .map(candidate -> new Found(candidate, new Basis(basis.epoch(), false), true))
                .or(() -> Optional.of(new Found(agreed, basis, false)));
    }

    /** Whether the file is somebody's unfinished work. */
    boolean isEdited() {
        return disk.exists(EDITED) && disk.read(EDITED).equals(disk.read(LIVE));
    }

    /** Puts a file there and nothing that ccsd knows of it, as from a copy of another disk. */
    void restore(Candidate candidate) throws IOException {
        delete(AGREED);
        delete(EDITED);
        write(LIVE, text(candidate));
    }

    /** Somebody writes the file while ccsd runs, which notes it. */
    void edit(Candidate candidate) throws IOException {
        write(LIVE, text(candidate));
        write(EDITED, text(candidate));
    }

    void stage(Candidate candidate, long since) throws IOException {
        write(STAGING, text(candidate));
        disk.write(AGREED_NEXT, text(candidate) + " " + since);
        disk.force(AGREED_NEXT);
    }

    void activateStaged(Candidate candidate) throws IOException {
        rename(AGREED_NEXT, AGREED);
        rename(STAGING, LIVE);
        forgetInterruptedBy(candidate);
    }

    /** All members have this. */
    void agreed(Candidate candidate, long since) throws IOException {
        write(AGREED, text(candidate) + " " + since);
    }

    void activate(Candidate candidate, Basis basis) throws IOException {
        if (basis.agreed()) {
            agreed(candidate, basis.epoch());
        }
        activate(candidate);
    }

    void activate(Candidate candidate) throws IOException {
        write(LIVE, text(candidate));
        if (disk.read(STAGING).equals(disk.read(LIVE))) {
            discard();
        }
        forgetInterruptedBy(candidate);
    }

    void discard() throws IOException {
        delete(STAGING);
    }

    void keepInterrupted() throws IOException {
        if (disk.exists(STAGING)) {
            rename(STAGING, INTERRUPTED);
        }
    }

    void forgetInterrupted() throws IOException {
        delete(INTERRUPTED);
    }

    private void forgetInterruptedBy(Candidate newer) throws IOException {
        if (interrupted().filter(one -> one.version() > newer.version()).isEmpty()) {
            forgetInterrupted();
        }
    }

    private void write(String name, String text) throws IOException {
        steps.before("write beside " + name);
        disk.write(name + FRESH, text);
        steps.before("force what is beside " + name);
        disk.force(name + FRESH);
        rename(name + FRESH, name);
    }

    private void rename(String from, String to) throws IOException {
        steps.before("rename " + from + " to " + to);
        disk.rename(from, to);
        steps.before("force the name " + to);
        disk.forceNames();
    }

    private void delete(String name) throws IOException {
        if (disk.exists(name)) {
            steps.before("delete " + name);
            disk.delete(name);
        }
    }
}
