package org.quorate.rgmanager.core.worker;

import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_EXITING;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The jobs of one service in the order of their arrival. {@link JobAdmission} decides which may join them. */
final class JobQueue {
    /** Jobs not begun yet, in arrival order. */
    private final Deque<Job> waiting = new ArrayDeque<>();
    /** The one job being carried out; it has left {@link #waiting}. */
    private Optional<Job> current = Optional.empty();
    /** Whether STOP_EXITING was queued; all further jobs are refused until {@link #clear}. */
    private boolean closed;

    /** The job that is being carried out. */
    Optional<Job> current() {
        return current;
    }

    boolean isEmpty() {
        return current.isEmpty() && waiting.isEmpty();
    }

    /** Whether the manager is ending, so that no further job is taken. */
    boolean isClosed() {
        return closed;
    }

    /** Takes a job, and returns the waiting jobs that it makes obsolete. */
    List<Job> add(Job job) {
        List<Job> obsolete = job.request() == INIT || job.request() == STOP_EXITING ? drain() : List.of();
        waiting.add(job);
        closed |= job.request() == STOP_EXITING;
        return obsolete;
    }

    /** Takes a job ahead of all that wait, also if the queue is closed. */
    void addFirst(Job job) {
        waiting.addFirst(job);
    }

    /**
     * The next job, which is the current one then.
     *
     * @param onlyForChange whether only a job for a new configuration may begin
     */
    Optional<Job> next(boolean onlyForChange) {
        current = waiting.stream().filter(j -> !onlyForChange || j.mayBeginDuringChange()).findFirst();
        current.ifPresent(waiting::remove);
        return current;
    }

    /** Returns the jobs of these starts, to be answered now. A start that is under way goes on without its client. */
    List<Job> detach(Predicate<Job> starts) {
        var asked = new ArrayList<Job>();
        current.filter(starts).ifPresent(job -> {
            asked.add(job);
            current = Optional.of(job.detached());
        });
        waiting.stream().filter(starts).forEach(asked::add);
        waiting.removeIf(starts);
        return asked;
    }

    boolean hasWaiting(Predicate<Job> wanted) {
        return waiting.stream().anyMatch(wanted);
    }

    boolean isCurrentNone() {
        return current.isEmpty();
    }

    /** The current job is over. */
    Job finish(ServiceResult result) {
        var job = current.orElseThrow();
        current = Optional.empty();
        if (result == ServiceResult.SUCCESS) {
            switch (job.request()) {
                case STOP, STOP_USER, DISABLE, MIGRATE, CONVALESCE -> waiting.removeIf(j -> j.request() == STATUS);
                default -> { /* a check is of use still */ }
            }
        }
        return job;
    }

    private List<Job> drain() {
        var all = new ArrayList<>(waiting);
        waiting.clear();
        return all;
    }

    /** Gives everything up, also the job in hand, and is open again. */
    List<Job> clear() {
        var all = new ArrayList<Job>();
        current.ifPresent(all::add);
        all.addAll(drain());
        current = Optional.empty();
        closed = false;
        return all;
    }

    /** The current job, followed by the waiting ones. */
    @Override
    public String toString() {
        var words = new ArrayList<String>();
        current.ifPresent(job -> words.add(job.request().words() + " under way"));
        waiting.forEach(job -> words.add(job.request().words()));
        return words.isEmpty() ? "idle" : String.join(", ", words);
    }
}
