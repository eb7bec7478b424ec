package org.quorate.rgmanager.core.placement;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.policy.Ranking.Fit;
import org.quorate.rgmanager.core.policy.RetrySchedule;
import org.quorate.time.Moment;

/**
 * The past of one service that its record does not show, as this member has seen it.
 *
 * <p>A running service moves to a better node only if that node fits better than when the place of the service was last
 * <i>judged</i>. So an administrator's move sticks, and a failback that cannot be made now stays owed.
 */
public final class Track {
    private static final Set<ServiceResult> PASSING = EnumSet.of(ServiceResult.TRY_AGAIN, ServiceResult.NO_SERVICE,
            ServiceResult.ABORTED, ServiceResult.DEADLOCK, ServiceResult.NO_NODE, ServiceResult.FENCING,
            ServiceResult.NO_QUORUM, ServiceResult.FROZEN, ServiceResult.NOT_HERE, ServiceResult.SUCCESS);

    /** The version of the record that was last looked at; -1 before that. */
    private long version = -1;
    /** When {@link #version} was first seen. */
    private Moment since = Moment.START;
    /** The members that have fitted less than fully since the place was last judged, each with its worst fit. */
    private SortedMap<Integer, Fit> judged = new TreeMap<>();
    /** The requests in a row that have left this version as it was. */
    private int refusals;
    /** The wait after the last of those; it counts only until its end. */
    private Optional<Target.Wait> pause = Optional.empty();
    /** Whether a migration has failed for this version. */
    private boolean migrationFailed;
    /** Whether this member has sent a write that replaces this version, in the present epoch. */
    private boolean writing;
    /** Whether the record of {@link #version} says stopping. */
    private boolean stopping;
    /** The number of unfinished probes that its first start waits for. */
    private int probes;

    /** Notes the version of the record, and returns whether it is a new one. */
    public boolean see(long recordVersion, Moment now) {
        if (recordVersion == version) {
            return false;
        }
        version = recordVersion;
        since = now;
        migrationFailed = false;
        reopen();
        return true;
    }

    /** Notes whether the new version says stopping, and returns whether the one before did. */
    public boolean noteStopping(boolean is) {
        boolean was = stopping;
        stopping = is;
        return was;
    }

    /** Members or the configuration have changed, so a refused request may succeed, and a write may be lost. */
    public void reopen() {
        refusals = 0;
        pause = Optional.empty();
        writing = false;
    }

    /** Nothing is owed to the members as they fit now. */
    public void judge(Ranking ranking) {
        judged = ranking.shortcomings();
    }

    /** A start or a move is owed, so a member that has come to fit better is not judged yet. */
    public void postpone(Ranking ranking, int owner) {
        ranking.shortcomings().forEach((node, fit) -> {
            if (node != owner) {
                judged.merge(node, fit, (one, other) -> Collections.min(List.of(one, other)));
            }
        });
    }

    /** These members count as new, whatever was judged of them. */
    public void welcome(Collection<Integer> nodes) {
        nodes.forEach(node -> judged.put(node, Fit.BARRED));
    }

    /** The place was chosen by another member, or by older facts, so nobody has accepted its shortcoming. */
    public void doubt(int owner) {
        judged.remove(owner);
    }

    Fit judged(int node) {
        return judged.getOrDefault(node, Fit.SUITS);
    }

    /** A request for a target has ended, and the record is as it was. */
    public void attempted(Target target, ServiceResult result, String why, Moment now) {
        boolean passing = PASSING.contains(result);
        migrationFailed |= !passing && target instanceof Target.Move move && move.live();
        pause = Optional.of(new Target.Wait(Target.Reason.REFUSED, "another attempt; the last one ended with: "
                + (why.isEmpty() ? result.text() : why), now.plus(RetrySchedule.afterRefusals(++refusals, passing))));
    }

    Optional<Target.Wait> pause(Moment now) {
        return pause.filter(wait -> now.isBefore(wait.until().orElseThrow()));
    }

    boolean hasMigrationFailed() {
        return migrationFailed;
    }

    public void probeBegan() {
        probes++;
    }

    public void probeEnded() {
        probes--;
    }

    boolean awaitsProbe() {
        return probes > 0;
    }

    public void write() {
        writing = true;
    }

    boolean isWriting() {
        return writing;
    }

    public long version() {
        return version;
    }

    Moment since() {
        return since;
    }
}
