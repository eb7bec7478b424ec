package org.quorate.cman.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.Departure;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.NodeReport.Start;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.LocalVotes;
import org.quorate.cman.core.quorum.QuorumDevice;
import org.quorate.cman.core.quorum.QuorumWait;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.MembershipEffect.MarkState;
import org.quorate.cman.core.state.MembershipEffect.ReadConfiguration;
import org.quorate.cman.core.state.MembershipEffect.RememberEpoch;
import org.quorate.cman.core.state.MembershipEffect.TellSubscribers;
import org.quorate.cman.core.state.MembershipEffect.Warn;

/** The state of this member: what it tells the others of itself, and what it takes over from an agreement. */
public final class LocalMember {
    private final LocalIdentity self;
    /** As it was when this node started: what has been quorate goes on. */
    private final boolean waitForAll;
    private final LocalVotes localVotes = new LocalVotes();
    private final LocalGroups groups;
    private final QuorumDevice device = new QuorumDevice();
    /** Every node that was a member together with this one, as it was then. */
    private final TreeMap<NodeName, NodeReport> lastHeard = new TreeMap<>();
    /** The epoch in which each of them joined; with {@code lastHeard}. */
    private final TreeMap<NodeName, Long> since = new TreeMap<>();
    /** All failures and leaves known here; may be ahead of the victims of {@link #epoch}. */
    private FailureRecords knowledge = new FailureRecords();
    /** The configuration in use; its version never decreases. */
    private Settings settings;
    /** The last installed epoch; its number only grows. */
    private Epoch epoch = Epoch.NONE;
    /** The incarnations of the members of {@link #epoch}, in node id order. */
    private List<Start> starts = List.of();
    /** For each of {@link #starts}, the number of the epoch it was in before this one. */
    private List<Long> lastTold = List.of();
    /** The highest expected votes in {@link #epoch}; those of cluster.conf before the first. */
    private int expected;
    /** The quorum device's votes in {@link #epoch}; -1 if it gives none. */
    private int deviceVotes = -1;
    /** The highest epoch number of this or an earlier start; stored on disk, and the next epoch exceeds it. */
    private long seen;
    /** The highest number of a quorate epoch this node has heard of, 0 for none; stored on disk. */
    private long lastQuorate;
    /** The highest number of a quorate epoch whose failures are in {@link #knowledge}; 0 after a restart. */
    private long informed;
    /** Whether this node, or a member it has met, has been quorate since its start; never reset. */
    private boolean formed;
    /** The members of the last quorate epoch installed here; empty before the first. */
    private List<Start> lastQuorum = List.of();
    /** Whether dlmd may have granted a lock since this node started; never reset. See {@link #holdsState}. */
    private boolean mayGrant;
    /** The number of services that run here, as rgmanager last reported it. */
    private int services;
    /** Whether this node, or a member it has met, has seen all configured nodes in one epoch. */
    private boolean whole;
    /** What keeps {@link #epoch} inquorate apart from its votes; never ALL_NODES together with {@link #whole}. */
    private QuorumWait waits = QuorumWait.NONE;
    /** The votes of epoch {@link #lastQuorate}, if a command changed them or the quorum; stored on disk. */
    private CommandedVotes commanded;
    /** The value of the last MarkState: whether local daemons hold state. */
    private boolean marked;
    /** Whether this node's report changed since it was last sent, so that another round is needed. */
    private boolean newsToTell;

    public LocalMember(LocalIdentity self, Settings settings) {
        this.self = self;
        this.waitForAll = settings.waitForAll();
        groups = new LocalGroups(self.incarnation());
        this.settings = settings;
        this.seen = self.remembered().epoch();
        this.lastQuorate = self.remembered().quorate();
        this.commanded = self.remembered().votes();
        this.expected = settings.expectedVotes();
        localVotes.configure(settings);
    }

    public LocalIdentity self() {
        return self;
    }

    public Settings settings() {
        return settings;
    }

    public LocalVotes localVotes() {
        return localVotes;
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

    /** The highest that any member of the epoch expects. */
    public int expected() {
        return expected;
    }

    /** Votes of the quorum device in the epoch; -1 without one. */
    public int deviceVotes() {
        return deviceVotes;
    }

    public QuorumWait waits() {
        return waits;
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
        return newsToTell || localVotes.hasNews(epoch.number());
    }

    /**
     * Whether this node may hold what another one must not be given. An open lockspace alone is no reason to fence it
     * on arrival: dlmd grants nothing without quorum, nor on a node that has been alone since its start and has not
     * fenced any of the absent nodes yet.
     */
    public boolean holdsState() {
        return mayGrant && groups.stateful();
    }

    /** Records how many services run here. The next exchange tells the others, so it is no news. */
    public void runs(int count) {
        services = count;
    }

    public NodeReport describe() {
        newsToTell = false;
        return new NodeReport(self.peer(), self.id(), self.name(), self.incarnation(), self.cluster(),
                settings.version(), localVotes.agreedVersion(), localVotes.votes(), localVotes.expected(),
                settings.twoNode(),
                device.votes(), localVotes.ratchet(), localVotes.reportChanges(), formed, holdsState(),
                epoch.quorate(), seen, lastQuorate, informed, epoch.number(), starts, lastTold, since(self.name()),
                groups.joinings(), self.addresses(), self.joinedAtMillis(), knowledge.all(), NodeReport.RULES, whole,
                waitForAll, localVotes.counted(), epoch.members().stream().map(Member::votes).toList(),
                localVotes.out(), commanded, epoch.quorate() ? List.of() : lastQuorum, services);
    }

    /** Tells the shell when this node begins or ceases to hold state. */
    public List<MembershipEffect> markState() {
        if (marked == groups.stateful()) {
            return List.of();
        }
        marked = groups.stateful();
        return List.of(new MarkState(marked));
    }

    /** Takes over a configuration that is newer, or has taken the place of another of its version. */
    public List<MembershipEffect> configure(Settings read, boolean replaced) {
        if (read.version() < settings.version() || read.version() == settings.version() && !replaced) {
            return List.of();
        }
        settings = read;
        localVotes.configure(read);
        hasNews();
        var effects = new ArrayList<MembershipEffect>();
        effects.add(new TellSubscribers(new CmanEvent.ConfigurationActive(read.version()),
                "cluster.conf of version " + read.version() + " is in use"));
        epoch.members().stream()
                .filter(m -> read.nodes().stream().noneMatch(n -> n.name().equals(m.name())))
                .forEach(m -> effects.add(new Warn(m.name() + " is still a member but is no longer in cluster.conf, so"
                        + " fencing it may fail; run 'cman_tool leave remove' there")));
        return effects;
    }

    /** Merges what was learnt between two exchanges; tells of victims that are none any more. */
    public List<MembershipEffect> learn(FailureRecord standing) {
        var before = knowledge.copy();
        knowledge.merge(List.of(standing));
        mayGrant |= epoch.quorate() && before.isVictim(standing.name()) && !knowledge.isVictim(standing.name());
        return fencedSince(before);
    }

    /** Installs the epoch that was agreed on. */
    public List<MembershipEffect> install(Agreement agreement) {
        assert agreement.number() > epoch.number() : "epoch " + agreement.number() + " after " + epoch.number();
        var before = knowledge;
        knowledge = agreement.knowledge();
        // What was learnt while the exchange went on is not in it yet.
        knowledge.merge(before.all());
        var lastStarts = starts;
        starts = agreement.starts();
        lastTold = agreement.nodes().stream().map(NodeReport::last).toList();
        seen = agreement.number();
        lastQuorate = agreement.lastQuorate();
        informed = agreement.informed();
        expected = agreement.votes().expected();
        deviceVotes = agreement.votes().device();
        localVotes.agree(agreement, agreement.nodes().stream()
                .filter(n -> n.peer().equals(self.peer()))
                .findFirst()
                .orElseThrow());
        whole = agreement.whole();
        formed |= agreement.quorate() || agreement.nodes().stream().anyMatch(NodeReport::formed);
        if (agreement.quorate()) {
            lastQuorum = starts;
            mayGrant |= starts.size() > 1 || knowledge.victims().isEmpty();
        }
        for (var node : agreement.nodes()) {
            lastHeard.put(node.name(), node);
            since.put(node.name(), node.since() == 0 ? agreement.number() : node.since());
        }
        var joined = starts.stream().filter(s -> !lastStarts.contains(s)).map(Start::id).toList();
        var left = lastStarts.stream().filter(s -> !starts.contains(s))
                .map(s -> new Departure(s.id(), s.name(), s.incarnation(), knowledge.knowsCleanLeave(s)))
                .toList();
        waits = agreement.waits();
        commanded = agreement.commanded(settings).without(left.stream().filter(Departure::clean).map(Departure::id)
                .filter(id -> !joined.contains(id)).toList());
        var quorum = agreement.votes().quorum();
        epoch = new Epoch(agreement.number(), agreement.members(), agreement.quorate(), quorum.needed(),
                quorum.present(), joined, left, knowledge.victims(), met());
        var effects = new ArrayList<MembershipEffect>();
        effects.add(new TellSubscribers(new CmanEvent.EpochInstalled(epoch), line(before)));
        effects.addAll(fencedSince(before));
        effects.add(new RememberEpoch(new StoredCounters(seen, lastQuorate, commanded)));
        agreement.nodes().stream()
                .mapToInt(NodeReport::configVersion)
                .filter(version -> version > settings.version())
                .max()
                .ifPresent(version -> effects.add(new ReadConfiguration(version)));
        return effects;
    }

    /**
     * Forgets a lowered quorum on a clean leave. Clusters are shut down with {@code leave remove} on one node after the
     * other, and any majority must be able to start afterwards.
     */
    public List<MembershipEffect> forgetLoweredQuorum() {
        if (commanded.votes().isEmpty() || !settings.gives(commanded)) {
            return List.of();
        }
        commanded = CommandedVotes.NONE;
        return List.of(new RememberEpoch(new StoredCounters(seen, lastQuorate)));
    }

    private List<MembershipEffect> fencedSince(FailureRecords before) {
        var settled = before.victims().stream().filter(v -> !knowledge.isVictim(v.name())).toList();
        // Another victim had the same number: what it held must not be taken for free.
        newsToTell |= settled.stream().anyMatch(v -> knowledge.victim(v.id()).isPresent());
        return settled.stream()
                .filter(v -> knowledge.victim(v.id()).isEmpty())
                .map(v -> fenced(v.id(), knowledge.of(v.name()).orElseThrow()))
                .toList();
    }

    private MembershipEffect fenced(NodeId id, FailureRecord s) {
        var event = new CmanEvent.NodeFenced(id, s.name(), s.settled(), s.how(), s.by() > 0 ? new NodeId(s.by()) : id);
        if (s.fenced()) {
            return new TellSubscribers(event, s.name() + " is fenced (" + s.how() + ", by node " + s.by() + ")");
        }
        var heard = lastHeard.get(s.name());
        boolean kept = heard != null && heard.stateful() && heard.incarnation() <= s.lost()
                && heard.lastQuorumHad(lastHeard.get(self.name()));
        return new TellSubscribers(event, s.name() + " needs no fencing: it rejoined "
                + (kept ? "before its locks were given away" : "without state"));
    }

    /** Nodes that this one has met since it started. */
    private List<NodeId> met() {
        return lastHeard.values().stream().map(NodeReport::id).filter(id -> !id.equals(self.id())).sorted().distinct()
                .toList();
    }

    /** Whether all members know how to judge complaints. */
    public boolean allKnowTheRules() {
        return epoch.members().stream().allMatch(m -> lastHeard.get(m.name()).rules() > 0);
    }

    /** What a peer said last of itself; empty if it never was a member here. */
    public Optional<NodeReport> lastHeard(Peer peer) {
        return lastHeard.values().stream().filter(n -> n.peer().equals(peer)).findFirst();
    }

    private String line(FailureRecords before) {
        var line = new StringBuilder("epoch " + epoch.number() + ": ");
        line.append(epoch.quorate() ? "quorate" : "not quorate")
                .append(" with ").append(epoch.votes()).append(" of ").append(expected).append(" votes, ")
                .append(epoch.quorum()).append(" needed");
        line.append(switch (waits) {
            case NONE -> "";
            case ALL_NODES -> " and all nodes once (wait_for_all)";
            case COMMANDED_VOTES -> " and the nodes that had a majority by a cman_tool command";
        });
        for (var departure : epoch.left()) {
            line.append(", ").append(departure.name()).append(departure.clean() ? " left" : " failed");
        }
        for (var id : epoch.joined()) {
            line.append(", ").append(epoch.member(id).orElseThrow().name()).append(" joined");
        }
        for (var victim : epoch.victims()) {
            if (!before.isVictim(victim.name())
                    && epoch.left().stream().noneMatch(d -> d.name().equals(victim.name()))) {
                line.append(", ").append(victim.name()).append(" is absent");
            }
        }
        return line.toString();
    }
}
