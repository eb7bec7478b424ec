package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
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
    /** Whether the record of {@link #version} has an owner. */
    private boolean owned;
    /** The nodes to which a switchover has begun since {@link #reopen}, and has not succeeded. */
    private final SortedSet<Integer> tried = new TreeSet<>();
    /** Whether the members were tested for the move that is due now. */
    private boolean tested;

    /** Notes the version of the record, and returns whether it is a new one. */
    public boolean see(long recordVersion, Moment now) {
        if (recordVersion == version) {
            return false;
        }
        version = recordVersion;
        since = now;
        migrationFailed = false;
        forgetRequests();
        return true;
    }

    /** Notes the record of the new version, and returns whether the one before had an owner. */
    public boolean noteOwner(ServiceRecord record) {
        if (record.is(STARTED)) {
            tried.remove(record.owner());
        }
        boolean was = owned;
        owned = record.owner() != 0;
        return was;
    }

    /** Members or the configuration have changed, so a refused request may succeed, and a write may be lost. */
    public void reopen() {
        tried.clear();
        forgetRequests();
    }

    private void forgetRequests() {
        refusals = 0;
        pause = Optional.empty();
        writing = false;
        tested = false;
    }

    public void tested(boolean is) {
        tested = is;
    }

    boolean isTested() {
        return tested;
    }

    /** A switchover to a node begins. If it fails, it is not repeated for a preference. */
    public void switchOver(int node) {
        tried.add(node);
    }

    boolean wasTried(int node) {
        return tried.contains(node);
    }

    /** The copy for a prediction; empty if a new track would decide alike. */
    Optional<PlacementMemory.Service> copy(ServiceName service) {
        return judged.isEmpty() && tried.isEmpty() && !migrationFailed ? Optional.empty() : Optional.of(
                new PlacementMemory.Service(service, version, new TreeMap<>(judged), List.copyOf(tried),
                        migrationFailed));
    }

    void restore(PlacementMemory.Service copy) {
        version = copy.version();
        judged = new TreeMap<>(copy.judged());
        tried.addAll(copy.tried());
        migrationFailed = copy.migrationFailed();
    }

    /** The service likes all members alike, so nothing is owed to any. */
    public void judgeAllAlike() {
        judged.clear();
    }

    /** Nothing is owed to the members as they fit now, except the failback to one that is not ready for it. */
    public void judge(Ranking ranking) {
        var owed = newcomers().stream().filter(node -> ranking.lack(node).isPresent()).toList();
        judged = ranking.shortcomings();
        welcome(owed);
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

    /** The members that count as new as soon as they can take the service. */
    public List<Integer> newcomers() {
        return judged.keySet().stream().filter(node -> judged(node) == Fit.BARRED).toList();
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
