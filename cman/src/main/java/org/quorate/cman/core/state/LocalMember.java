package org.quorate.cman.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.QuorumDevice;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.MembershipEffect.MarkState;
import org.quorate.cman.core.state.MembershipEffect.ReadConfiguration;
import org.quorate.cman.core.state.MembershipEffect.RememberEpoch;
import org.quorate.cman.core.state.MembershipEffect.TellSubscribers;
import org.quorate.cman.core.state.MembershipEffect.Warn;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.RecordNumber;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/** The state of this member: what it tells the others of itself, and what it takes over from an agreement. */
public final class LocalMember {
    private final LocalIdentity self;
    /** As it was when this node started: what has been quorate goes on. */
    private final boolean waitForAll;
    private final LocalVoting voting;
    private final LocalGroups groups;
    private final QuorumDevice device = new QuorumDevice();
    /** Every node that was a member together with this one, as it was then. */
    private final TreeMap<NodeName, NodeReport> lastHeard = new TreeMap<>();
    /** The epoch in which each of them joined; with {@code lastHeard}. */
    private final TreeMap<NodeName, Long> since = new TreeMap<>();
    /** All failures and leaves known here. */
    private final FailureRecords knowledge = new FailureRecords();
    /** The configuration in use; its version never decreases. */
    private Settings settings;
    /** The last installed epoch; its number only grows. */
    private Epoch epoch = Epoch.NONE;
    /** The agreement that {@link #epoch} came from; empty before the first. */
    private Optional<Agreement> agreement = Optional.empty();
    /** The incarnations of the members of {@link #epoch}, in node id order. */
    private List<Start> starts = List.of();
    /** The highest epoch number of this or an earlier start; stored on disk, and the next epoch exceeds it. */
    private long seen;
    /** Whether this node, or a member it has met, has been quorate since its start; never reset. */
    private boolean formed;
    /** Whether dlmd may have granted a lock since this node started; never reset. See {@link #holdsState}. */
    private boolean mayGrant;
    /** The value of the last MarkState: whether local daemons hold state. */
    private boolean marked;
    /** Whether this node's report changed since it was last sent, so that another round is needed. */
    private boolean newsToTell;

    public LocalMember(LocalIdentity self, Settings settings) {
        this.self = self;
        this.waitForAll = settings.waitForAll();
        this.settings = settings;
        groups = new LocalGroups(self.incarnation());
        seen = self.seen();
        voting = new LocalVoting(self.history());
    }

    public LocalIdentity self() {
        return self;
    }

    public Settings settings() {
        return settings;
    }

    public LocalVoting voting() {
        return voting;
    }

    public LocalGroups groups() {
        return groups;
    }

    public QuorumDevice device() {
        return device;
    }

    public FailureRecords knowledge() {
        return knowledge;
    }

    public Epoch epoch() {
        return epoch;
    }

    /** The agreement of the present epoch; empty before the first. */
    public Optional<Agreement> agreement() {
        return agreement;
    }

    /** Whether the members of the present epoch act under a record. */
    public boolean hasRecord() {
        return agreement.flatMap(Agreement::record).isPresent();
    }

    /** The votes of the complete cluster; those of cluster.conf before the first epoch. */
    public int expected() {
        return agreement.map(one -> one.tally().expected()).orElse(settings.expectedVotes());
    }

    /** The votes of this node. */
    public int votes() {
        return epoch.member(self.id()).map(Member::votes).orElse(settings.votes());
    }

    /** The nodes that are victims now. */
    public List<Victim> victims() {
        return epoch.victims();
    }

    /** What a node said last of itself, null if it never was a member here. */
    public NodeReport lastHeard(NodeName name) {
        return lastHeard.get(name);
    }

    /** The epoch in which a node joined; 0 if it never was a member here. */
    public long since(NodeName name) {
        return since.getOrDefault(name, 0L);
    }

    /** There is something that the others must hear, by a new exchange. */
    public void hasNews() {
        newsToTell = true;
    }

    public boolean newsToTell() {
        return newsToTell;
    }

    /**
     * Whether this node may hold what another one must not be given. An open lockspace alone is no reason to fence it
     * on arrival: dlmd grants nothing before this node has installed a record.
     */
    public boolean holdsState() {
        return mayGrant && groups.stateful();
    }

    /** The report for a round that begins now. */
    public NodeReport report(Moment now) {
        newsToTell = false;
        return describe(now);
    }

    /** The report that this node would give now. */
    public NodeReport describe(Moment now) {
        return new NodeReport(self.peer(), self.id(), self.name(), self.incarnation(), self.cluster(),
                settings.version(), expected(), settings.twoNode(), device.votes(), formed, holdsState(),
                epoch.quorate(), seen, epoch.number(), starts, since(self.name()), groups.joinings(), self.addresses(),
                self.joinedAtMillis(), knowledge.all(), self.rules(), waitForAll,
                voting.report(settings.forVoting(), device.records(), !epoch.quorate() && !groups.mayLock(), now));
    }

    /** Tells the shell when this node begins or ceases to hold state. */
    public List<MembershipEffect> markState() {
        if (marked == groups.stateful()) {
            return List.of();
        }
        marked = groups.stateful();
        return List.of(new MarkState(marked));
    }

    /** Takes over another configuration. The caller sees to it that the other members hear of that. */
    public List<MembershipEffect> configure(Settings read) {
        settings = read;
        var effects = new ArrayList<MembershipEffect>();
        effects.add(new TellSubscribers(new CmanEvent.ConfigurationActive(read.version()),
                "cluster.conf of version " + read.version() + " is in use"));
        epoch.members().stream()
                .filter(m -> read.nodes().stream().noneMatch(n -> n.name().equals(m.name())))
                .forEach(m -> effects.add(new Warn(m.name() + " is still a member but is no longer in cluster.conf, so"
                        + " fencing it may fail; run 'cman_tool leave remove' there")));
        return effects;
    }

    /** Takes note of the versions of cluster.conf that peers have announced between two exchanges. */
    public void noteVersions(SortedMap<Peer, Integer> versions) {
        var members = epoch.members().stream().map(one -> new Member(one.id(), one.name(), one.incarnation(),
                one.votes(), Math.max(one.configVersion(), versions.getOrDefault(lastHeard(one.name()).peer(), 0)),
                one.groups(), one.addresses(), one.joinedAtMillis())).toList();
        epoch = new Epoch(epoch.number(), members, epoch.quorate(), epoch.quorum(), epoch.votes(), epoch.joined(),
                epoch.left(), epoch.victims(), epoch.met(), epoch.takeover(), epoch.release());
    }

    /** Takes note of a goodbye between two exchanges. */
    public void learn(FailureRecord goodbye) {
        knowledge.merge(List.of(goodbye));
    }

    /** Installs the epoch that was agreed on. It is on the disk before any daemon hears of it. */
    public List<MembershipEffect> install(Agreement next) {
        assert next.number() > epoch.number() : "epoch " + next.number() + " after " + epoch.number();
        var before = victims();
        var lastStarts = starts;
        starts = next.nodes().stream().map(NodeReport::start).toList();
        var victims = voting.install(next);
        knowledge.follow(next.knowledge(), next.victims().stream().flatMap(one -> one.entries().stream()
                .map(entry -> entry.withId(one.id()))).toList(), next.fencings(), next.nodes(), next.number(),
                next.record().isPresent());
        mayGrant |= next.record().isPresent();
        agreement = Optional.of(next);
        seen = next.number();
        formed |= next.quorate() || next.nodes().stream().anyMatch(NodeReport::formed);
        for (var node : next.nodes()) {
            lastHeard.put(node.name(), node);
            since.put(node.name(), node.since() == 0 ? next.number() : node.since());
        }
        var joined = starts.stream().filter(s -> !lastStarts.contains(s)).map(Start::id).toList();
        var left = lastStarts.stream().filter(s -> !starts.contains(s))
                .map(s -> new Departure(s.id(), s.name(), s.incarnation(), knowledge.knowsCleanLeave(s)))
                .toList();
        var quorum = next.tally().quorum();
        epoch = new Epoch(next.number(), next.members(), next.quorate(), quorum.needed(), quorum.present(), joined,
                left, victims, met(), next.progress(),
                next.nodes().stream().mapToInt(NodeReport::rules).min().orElseThrow());

        var effects = new ArrayList<MembershipEffect>(List.of(new RememberEpoch(seen)));
        announceKeepers(next).ifPresent(effects::add);
        var number = new RecordNumber(next.record().map(VotingRecord::number)
                .orElse(next.history().highestNumber() + 1));
        groups.ownerOf(RecordNumber.OWNER).ifPresent(client ->
                effects.add(new MembershipEffect.TellClient(client, number.announcement(seen, self.id()))));
        effects.add(new TellSubscribers(new CmanEvent.EpochInstalled(epoch),
                EpochLines.installed(epoch, next.tally(), before)));
        // An abandoned takeover drops victims of which nothing is known.
        boolean settles = next.record().isPresent();
        effects.addAll(settledSince(before.stream()
                .filter(victim -> settles || epoch.names().contains(victim.name())).toList()));
        next.nodes().stream()
                .mapToInt(NodeReport::configVersion)
                .filter(version -> version > settings.version())
                .max()
                .ifPresent(version -> effects.add(new ReadConfiguration(version)));
        return effects;
    }

    /** rgmanager needs the keepers for its report, which it sends as soon as it hears of the epoch. */
    private Optional<MembershipEffect> announceKeepers(Agreement next) {
        return groups.ownerOf(Keepers.OWNER).filter(_ -> next.quorate()).map(client ->
                new MembershipEffect.TellClient(client, next.keepers().announcement(next.number(), self.id())));
    }

    private List<MembershipEffect> settledSince(List<Victim> before) {
        var now = victims();
        var byFreeId = before.stream().filter(victim -> !knowledge.isVictim(victim.name())).collect(
                Collectors.partitioningBy(victim -> now.stream().noneMatch(other -> other.id().equals(victim.id()))));
        // Another victim has the same number: what it held must not be taken for free.
        newsToTell |= !byFreeId.get(false).isEmpty();
        return byFreeId.get(true).stream().map(this::settled).toList();
    }

    private MembershipEffect settled(Victim victim) {
        var known = knowledge.of(victim.name()).orElseThrow();
        var record = isFenced(victim.name()) ? known : FailureRecord.unknown(victim.id(), victim.name())
                .settle(epoch.number(), "member", victim.id().number(), 0);
        var member = Optional.ofNullable(lastHeard.get(victim.name())).filter(node -> starts.contains(node.start()));
        return new TellSubscribers(new CmanEvent.NodeFenced(victim.id(), victim.name(),
                Math.max(record.settled(), victim.failedAt()), record.how(),
                record.by() > 0 ? new NodeId(record.by()) : victim.id()), EpochLines.settled(record, member));
    }

    /**
     * Whether fencing hit the start that this node lost. It may have met a later one, which held nothing. A takeover
     * fences whichever start runs, but only this node's own takeover is known to have begun after that meeting.
     */
    private boolean isFenced(NodeName name) {
        long lost = lastHeard.containsKey(name) ? lastHeard.get(name).incarnation() : 0;
        var ownVictims = lastHeard.get(self.name()).voting().takeover().victims();
        return agreement.orElseThrow().fencings().stream().map(Fencing::holder)
                .anyMatch(off -> off.name().equals(name) && (off.incarnation() >= lost || ownVictims.contains(off)));
    }

    /** Nodes that this one has met since it started. */
    private List<NodeId> met() {
        return lastHeard.values().stream().map(NodeReport::id).filter(id -> !id.equals(self.id())).sorted().distinct()
                .toList();
    }

    /** What a peer said last of itself; empty if it never was a member here. */
    public Optional<NodeReport> lastHeard(Peer peer) {
        return lastHeard.values().stream().filter(n -> n.peer().equals(peer)).findFirst();
    }
}
