package org.quorate.ccsd.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ccsd.core.CcsdEffect.Adopt;
import org.quorate.ccsd.core.CcsdEffect.Conflict;
import org.quorate.ccsd.core.CcsdEffect.FetchFrom;
import org.quorate.ccsd.core.CcsdEffect.RecordAgreement;
import org.quorate.ccsd.core.CcsdEffect.Release;
import org.quorate.ccsd.core.CcsdEffect.Trouble;
import org.quorate.ccsd.core.CcsdEffect.WakeAt;
import org.quorate.ccsd.core.CcsdEvent.FetchDue;
import org.quorate.ccsd.core.CcsdEvent.FetchFailed;
import org.quorate.ccsd.core.CcsdEvent.Fetched;
import org.quorate.ccsd.core.CcsdEvent.Offered;
import org.quorate.ccsd.core.GroupMessage.Announce;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * Adoption of a configuration that this node missed: in a quorate epoch, once all have said what they have, all have to
 * have the same. What a quorate cluster has agreed on comes before what has only stood in somebody's file; then the
 * higher version; of several configurations of one version the one that most members have, then that of the lowest
 * node id. Without quorum nothing is taken over.
 */
final class CatchUp {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final LocalState local;
    /** The latest announcement of each member in this epoch; cleared when the epoch ends. */
    private final SortedMap<NodeId, Announce> announced = new TreeMap<>();
    /** Whether a fetch begun in this epoch is unanswered; no second one starts meanwhile. */
    private boolean fetching;
    /** The conflict that was logged last in this epoch. */
    private String reported = "";
    /** What was logged last of a configuration that cannot be fetched; it is tried again and again. */
    private String failure = "";

    /** What all members ought to have. */
    private record Aim(int version, String digest, Basis basis, NodeId holder) {
        boolean is(Candidate candidate) {
            return version == candidate.version() && digest.equals(candidate.digest());
        }
    }

    CatchUp(LocalState local) {
        this.local = local;
    }

    SortedMap<NodeId, Announce> announced() {
        return announced;
    }

    void leave() {
        announced.clear();
        fetching = false;
        reported = "";
    }

    List<CcsdEffect> hear(NodeId from, Announce said) {
        var before = announced.put(from, said);
        // Somebody who now has what this node has is no reason to look for something else.
        boolean news = before == null || from.equals(local.self()) || !said.has(local.active()) || !local.isAgreed();
        return news ? follow() : List.of();
    }

    private List<CcsdEffect> follow() {
        var aim = aim();
        if (aim.isEmpty()) {
            return List.of();
        }
        if (announced.values().stream().allMatch(said -> said.has(local.active()))) {
            return agree(aim.get());
        }
        var goal = aim.get();
        var effects = new ArrayList<CcsdEffect>(conflicts(goal));
        if (!goal.is(local.active()) && !fetching) {
            fetching = true;
            effects.add(new FetchFrom(goal.holder(), local.name(goal.holder()), goal.version(), goal.digest(),
                    local.active()));
        }
        return effects;
    }

    /**
     * All members have the same. What they agreed on before keeps its epoch, so that it is no later than it was. A file
     * of unknown age gets none while a node is absent: that node may have updates, which a later epoch would undo.
     */
    private List<CcsdEffect> agree(Aim aim) {
        long latest = announced.values().stream().mapToLong(Announce::epoch).max().orElse(0);
        var before = aim.basis();
        boolean keepsItsEpoch = before.epoch() > 0 ? before.agreed() : !local.isEveryNodePresent();
        long since = keepsItsEpoch ? before.epoch() : local.nextAgreement(latest);
        boolean news = !local.basis().equals(new Basis(since, true));
        local.agree(since);
        return news ? List.of(new RecordAgreement(local.active(), since)) : List.of();
    }

    private Optional<Aim> aim() {
        if (!local.mayDecide() || !announced.keySet().containsAll(local.members())) {
            return Optional.empty();
        }
        return choices().values().stream().reduce((best, other) -> isBefore(other, best) ? other : best)
                .map(best -> new Aim(best.version(), best.digest(), best.basis(), best.holders().getFirst()));
    }

    /** All members come to the same answer. */
    private boolean isBefore(Choice one, Choice other) {
        // Of a cluster that forms, a file that was put there while all were stopped may be what is wanted.
        boolean forms = announced.values().stream().noneMatch(Announce::settled);
        var basis = one.basis();
        boolean differ = basis.agreed() != other.basis().agreed();
        if (differ && !forms) {
            return basis.agreed();
        }
        if (basis.epoch() > 0 && other.basis().epoch() > 0 && basis.epoch() != other.basis().epoch()) {
            return basis.epoch() > other.basis().epoch();
        }
        if (one.version() != other.version() || differ) {
            return one.version() != other.version() ? one.version() > other.version() : basis.agreed();
        }
        return one.holders().size() != other.holders().size() ? one.holders().size() > other.holders().size()
                : one.holders().getFirst().compareTo(other.holders().getFirst()) < 0;
    }

    /** One configuration that some members have, lowest node id first. */
    private record Choice(int version, String digest, Basis basis, List<NodeId> holders) {
        Choice with(NodeId holder, Announce said) {
            holders.add(holder);
            boolean news = said.agreed() && !basis.agreed()
                    || said.agreed() == basis.agreed() && said.basis().epoch() > basis.epoch();
            return news ? new Choice(version, digest, said.basis(), holders) : this;
        }
    }

    /** What the members have; this node's own as it is by now. */
    private SortedMap<String, Choice> choices() {
        var said = new TreeMap<>(announced);
        said.put(local.self(), local.announcement());
        var choices = new TreeMap<String, Choice>();
        said.forEach((node, one) -> {
            var key = one.version() + " " + one.digest();
            var choice = choices.getOrDefault(key,
                    new Choice(one.version(), one.digest(), Basis.UNKNOWN, new ArrayList<>()));
            choices.put(key, choice.with(node, one));
        });
        return choices;
    }

    private List<CcsdEffect> conflicts(Aim aim) {
        var holders = new TreeMap<String, List<NodeName>>();
        choices().values().stream().filter(choice -> choice.version() == aim.version()).forEach(choice ->
                holders.put(choice.digest(), choice.holders().stream().map(local::name).toList()));
        var conflict = new Conflict(aim.version(), holders, aim.digest());
        if (holders.size() < 2 || reported.equals(conflict.line())) {
            return List.of();
        }
        reported = conflict.line();
        return List.of(conflict);
    }

    List<CcsdEffect> fetched(Fetched came) {
        fetching = false;
        var wanted = aim().filter(goal -> goal.is(came.candidate()) && !goal.is(local.active())
                && came.candidate().cluster().equals(local.active().cluster()));
        if (wanted.isEmpty()) {
            var effects = new ArrayList<CcsdEffect>(List.of(new Release(came.ticket())));
            effects.addAll(follow());
            return effects;
        }
        var basis = wanted.get().basis();
        var adopted = adopt(came.ticket(), came.candidate(), local.name(came.from()), basis);
        if (basis.agreed()) {
            local.recordAgreement(came.candidate(), basis);
        }
        return List.of(adopted);
    }

    private Adopt adopt(long ticket, Candidate candidate, NodeName from, Basis basis) {
        var before = local.active();
        local.take(candidate, basis);
        return new Adopt(ticket, candidate, basis, from, before.version(), before.version() >= candidate.version());
    }

    List<CcsdEffect> failed(FetchFailed failed, Moment now) {
        fetching = false;
        var effects = new ArrayList<CcsdEffect>(List.of(new WakeAt(now.plus(RETRY), new FetchDue())));
        var line = "cannot fetch the configuration of " + local.name(failed.from()) + ": " + failed.why()
                + "; retrying every " + RETRY.toSeconds() + " s";
        if (!line.equals(failure)) {
            failure = line;
            effects.add(new Trouble(line));
        }
        return effects;
    }

    List<CcsdEffect> due() {
        return follow();
    }

    /**
     * As long as no quorate cluster is there, a node that comes up with a later agreement wins, as at start. A file
     * that nobody has agreed on does so too, but not where a quorate cluster has agreed on something with this node
     * since it was started. A quorate cluster takes what a quorate cluster agreed on after all that it knows, as one of
     * two nodes may have while the other was off; not while an update is under way, which could have that version.
     */
    List<CcsdEffect> offered(Offered offer, boolean busy) {
        boolean before = offer.basis().isBefore(offer.candidate().version(), local.basis(), local.active().version());
        boolean later = offer.basis().isMissedBy(offer.candidate().version(), local.basis(), local.active().version());
        boolean wanted = local.epoch().quorate() ? later && !busy
                : offer.asked() || before && (later || !local.hasAgreed());
        boolean welcome = wanted && offer.candidate().cluster().equals(local.active().cluster());
        return List.of(welcome ? adopt(offer.ticket(), offer.candidate(), offer.from(), offer.basis())
                : new Release(offer.ticket()));
    }
}
