package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One resource, from its first call on this node until its stop has ended. Its calls follow one another.
 *
 * <p>A note in memory-backed storage passes it on to the next rgmanager. Format 1 is one line of three words: the
 * number 1, the {@link ProcessMark}, and {@code lies} or {@code tells} for its status check.
 */
final class TrackedResource {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedResource.class);
    private static final String FORMAT = "1";
    private static final String LIES = "lies";

    private final Path note;
    private final ProcessMark mark;
    private final Optional<ControlGroup> group;
    private final Outsiders outsiders = new Outsiders();
    private volatile boolean checkLies;
    private volatile Start start = Start.UNSEEN;
    private volatile boolean checkFailed;

    /** What this rgmanager knows of the resource's start. */
    enum Start { UNSEEN, LEFT_NOTHING, LEFT_PROCESSES }

    /**
     * What a stop has found of the resource outside its group, without its mark. A stop that is repeated needs that,
     * because the pid file is gone by then.
     */
    record Outsiders(Set<ProcessStatus> processes, Set<ControlGroup> units) {
        Outsiders() {
            this(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
        }
    }

    TrackedResource(Path note, ProcessMark mark, Optional<ControlGroup> group) {
        this.note = note;
        this.mark = mark;
        this.group = group;
    }

    /** The resource of a note that an earlier rgmanager has written; empty if the note is damaged. */
    static Optional<TrackedResource> read(Path note, Optional<ControlGroup> group) {
        String[] words = ProcFile.read(note).split(" ", -1);
        if (words.length != 3 || !words[0].equals(FORMAT)) {
            return Optional.empty();
        }
        var resource = ProcessMark.parse(words[1]).map(mark -> new TrackedResource(note, mark, group));
        resource.ifPresent(one -> one.checkLies = words[2].equals(LIES));
        return resource;
    }

    /** Creates its group and its note. A service is worth more than either, so a failure is only logged. */
    void create(boolean lies) {
        checkLies = lies;
        try {
            if (group.isPresent()) {
                Files.createDirectories(group.get().folder());
            }
            Files.writeString(note, FORMAT + " " + mark.text() + " " + (lies ? LIES : "tells") + "\n");
        } catch (IOException failed) {
            LOG.warn("a stop of {} may miss some of its processes: {}", note.getFileName(), failed.toString());
        }
    }

    void remove() {
        group.ifPresent(ControlGroup::remove);
        note.toFile().delete();
    }

    ProcessMark mark() {
        return mark;
    }

    Optional<ControlGroup> group() {
        return group;
    }

    Outsiders outsiders() {
        return outsiders;
    }

    /** The processes in its group, and those with its mark. */
    List<ProcessStatus> processes(MarkedProcesses marked) {
        var pids = new ArrayList<>(marked.with(mark));
        group.map(ControlGroup::pids).ifPresent(pids::addAll);
        return pids.stream().distinct().flatMap(pid -> ProcessStatus.of(pid).stream()).toList();
    }

    void started() {
        start = group.filter(ControlGroup::isPopulated).isPresent() ? Start.LEFT_PROCESSES : Start.LEFT_NOTHING;
        checkFailed = false;
    }

    void checked(boolean passed) {
        checkFailed = !passed;
    }

    Start start() {
        return start;
    }

    boolean hasFailedCheck() {
        return checkFailed;
    }

    /** Whether its status check had succeeded while it was stopped. */
    boolean checkLies() {
        return checkLies;
    }
}
