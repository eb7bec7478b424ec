package org.quorate.cman.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Absentee;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.message.VoteSettings;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/** This member's voting records, its victims, and the news that it has for the next record. */
public final class LocalVoting {
    /** The fencings reported here, each with the moment of its report; only of entries in {@link #victims}. */
    private final List<Reported> fencings = new ArrayList<>();
    /** The orders given here in the present epoch. */
    private final List<VoteChange> orders = new ArrayList<>();
    /** The victims of the present takeover that may have been running when they were fenced. */
    private final SortedSet<NodeId> unheard = new TreeSet<>();
    /** The victims of the present epoch, in the order of their ids. */
    private List<Failure> victims = List.of();
    /** The records to report. They are on the disk, or this node has not vouched for them yet. */
    private VotingHistory history;
    /** The last record installed here; empty before the first. */
    private Optional<VotingRecord> installed = Optional.empty();
    /** The takeover of the present epoch. */
    private TakeoverState takeover = TakeoverState.NONE;
    /** The members of the last quorate takeover; empty if a record was installed since. */
    private List<NodeName> tookOverWith = List.of();
    /** The number of the last epoch installed with a formed record; 0 for none. */
    private long recordedIn;
    /** The number of services that run here, as rgmanager last reported it. */
    private int services;
    /** The promise about the watchdog that this node's reports make. */
    private SelfFencing watchdog = SelfFencing.NONE;
    /** The keepers that rgmanager has asked for in the present epoch. */
    private Keepers keepers = Keepers.NONE;
    /** The keepers that the members of the present takeover know. */
    private Keepers inherited = Keepers.NONE;
    /** Whether this node has cut off the storage of its peer, in the race of the present epoch. */
    private boolean hasCutRival;
    /** The first method that fenced has begun in the latest race in which it began one. */
    private Optional<Begun> begun = Optional.empty();

    private record Begun(long epoch, Moment when) {}

    private record Reported(Fencing fencing, Moment when) {}

    /** A victim, with the first epoch installed here that had all its entries: a fencing begun since covers them. */
    private record Failure(Absentee node, long failedAt) {}

    LocalVoting(VotingHistory stored) {
        history = stored;
    }

    public VotingHistory history() {
        return history;
    }

    /** Reports these records from now on. */
    public void keep(VotingHistory records) {
        history = records;
    }

    /** Records how many services run here. The next exchange tells the others, so it is no news. */
    public void runs(int count) {
        services = count;
    }

    public int services() {
        return services;
    }

    /** The last record installed here; empty before the first. */
    public Optional<VotingRecord> installed() {
        return installed;
    }

    /** Makes this promise in all later reports, and returns whether it is another one. */
    public boolean promise(SelfFencing next) {
        boolean changed = !watchdog.equals(next);
        watchdog = next;
        return changed;
    }

    /** Tells in later reports whether the peer has lost its storage, so that a merge lets this node go on. */
    public void hasCutRival(boolean cut) {
        hasCutRival = cut;
    }

    /** Takes note that fenced has begun a method in this epoch, so that a merge lets this node go on. */
    public void fencingBegun(long epoch, Moment now) {
        begun = begun.filter(this::isOfThisRace).or(() -> Optional.of(new Begun(epoch, now)));
    }

    /** Takes an administrator's order into the next report. It is void after the next epoch. */
    public void order(VoteChange order) {
        orders.add(order);
    }

    /** Takes rgmanager's request into the next report. It is void after the next epoch. */
    public void askFor(Keepers next) {
        keepers = next;
    }

    /** Takes note that a victim may have newer stored values. The report of its fencing follows, and is the news. */
    public void unheard(NodeId node) {
        if (takeover.victims().stream().anyMatch(victim -> victim.id().equals(node))) {
            unheard.add(node);
        }
    }

    /** Takes note of a fencing that began in the epoch that the report names, and returns whether that is news. */
    public boolean fenced(CmanRequest.ReportFenced report, NodeId self, long wallMillis, Moment now) {
        var news = victims.stream()
                .filter(victim -> victim.node().id().equals(report.node()) && victim.failedAt() <= report.through())
                .flatMap(victim -> victim.node().entries().stream())
                .filter(this::isUnique)
                .filter(entry -> fencings.stream().noneMatch(known -> known.fencing().holder().isSame(entry))).toList();
        news.forEach(entry -> fencings.add(new Reported(new Fencing(entry, report.how(), self, wallMillis, 0), now)));
        return !news.isEmpty();
    }

    /** Two attempts at a record can have one number, so an entry of a pending record may be made again later. */
    private boolean isUnique(Holder entry) {
        return takeover.victims().contains(entry)
                || installed.stream().flatMap(VotingRecord::holders).anyMatch(entry::isSame);
    }

    /** Takes over an agreement, and returns its victims. */
    List<Victim> install(Agreement agreement) {
        victims = agreement.victims().stream()
                .map(node -> new Failure(node, failedAt(node).orElse(agreement.number()))).toList();
        fencings.removeIf(known -> victims.stream().flatMap(victim -> victim.node().entries().stream())
                .noneMatch(known.fencing().holder()::isSame));
        orders.clear();
        keepers = Keepers.NONE;
        takeover = agreement.takeover();
        unheard.retainAll(takeover.victims().stream().map(Holder::id).toList());
        inherited = takeover.victims().isEmpty() ? Keepers.NONE : agreement.inheritedKeepers();
        if (agreement.record().isPresent()) {
            installed = agreement.record();
            history = VotingHistory.of(installed.get());
            recordedIn = agreement.number();
            tookOverWith = List.of();
        } else if (agreement.quorate()) {
            tookOverWith = agreement.nodes().stream().map(NodeReport::name).toList();
        }
        return victims.stream().map(one -> new Victim(one.node().id(), one.node().name(), one.failedAt())).toList();
    }

    private Optional<Long> failedAt(Absentee node) {
        return victims.stream().filter(known -> known.node().id().equals(node.id()) && node.entries().stream()
                        .allMatch(entry -> known.node().entries().stream().anyMatch(entry::isSame)))
                .map(Failure::failedAt).findFirst();
    }

    VotingReport report(VoteSettings settings, Optional<VotingHistory> disk, boolean dormant, Moment now) {
        return new VotingReport(history, disk.isPresent(), disk.orElse(VotingHistory.BLANK), settings,
                fencings.stream().map(known -> known.fencing().aged(known.when().until(now))).toList(), orders,
                takeover, tookOverWith, recordedIn, 0, services, watchdog, wantedKeepers(settings), dormant,
                hasCutRival, raceMillis(now), true);
    }

    private long raceMillis(Moment now) {
        return begun.filter(this::isOfThisRace).map(one -> Math.max(1, one.when().until(now).toMillis())).orElse(0L);
    }

    /** A method says nothing about a later failure than the one for which it began. */
    private boolean isOfThisRace(Begun method) {
        return takeover.kind() == Takeover.Kind.RACE
                && victims.stream().anyMatch(victim -> victim.failedAt() <= method.epoch());
    }

    /** A cluster that has never had keepers has no replicated data, and so nothing to wait for. */
    private Keepers wantedKeepers(VoteSettings settings) {
        if (unheard.isEmpty() || inherited.era() == 0) {
            return keepers;
        }
        var former = inherited.areKnown() ? inherited.nodes().stream()
                : settings.nodes().stream().map(node -> node.id().number());
        return Keepers.allOf(inherited.era() + 1,
                Stream.concat(former, unheard.stream().map(NodeId::number)).distinct().sorted().toList());
    }
}
