package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.DecisionHistory;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.agreement.ReplicatedRecords;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.AttributeTable;
import org.quorate.rgmanager.core.attribute.Rivals;
import org.quorate.rgmanager.core.central.MasterView;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.placement.Track;
import org.quorate.rgmanager.core.placement.Tracks;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.tracking.NodeLoads;
import org.quorate.rgmanager.core.tracking.ServiceChanges;
import org.quorate.time.Moment;

/** The state that all parts of the core share, and the effects of the current event. */
public final class CoreContext implements MasterView {
    private final int self;
    private final Moment began;
    private final long beganWallSeconds;
    private final ManagerMembers members;
    /** By part the services that have had it; for explanations, and nothing else. */
    private final SortedMap<Part, SortedSet<ServiceName>> formerUsers = new TreeMap<>();
    private final ServiceChanges changes = new ServiceChanges();
    private final NodeLoads writtenLoads = new NodeLoads(changes, "written load", s -> runner(record(s)));
    private final Targets targets = new Targets(this, new Tracks());
    private final PartLocks parts = new PartLocks(this);
    private final RunningAgents calls = new RunningAgents(this);
    private final ReplicatedRecords records;
    private final DecisionHistory history = new DecisionHistory();
    private final ServiceSteps steps = new ServiceSteps(this);
    private final AttributeTable attributes;
    /** {@link #usedCapacity} of the nodes that it was asked for; cleared when a service with needs changes. */
    private final SortedMap<Integer, SortedMap<String, Long>> usedCapacities = new TreeMap<>();
    private final LocalUnits units = new LocalUnits(this);
    private final LocalFindings findings = new LocalFindings();
    private final HealthWatches health = new HealthWatches(this);
    private final ServiceTroubles troubles = new ServiceTroubles(this);
    private final StartProbes startProbes = new StartProbes(this);
    /** One test for each queue in which an administrator's stop may wait; fixed once the core is built. */
    private final List<Predicate<ServiceName>> stopQueues = new ArrayList<>();
    /** The effects of the current event, in order; empty between events. */
    private List<ServicesEffect> effects = new ArrayList<>();
    /** Finds the record that this member has broadcast for a service and not yet seen delivered. */
    private Function<ServiceName, Optional<ServiceRecord>> proposals = _ -> Optional.empty();
    /** The configuration in use; lags behind the one in force until what changes is stopped. */
    private ServiceConfiguration configuration;
    /** The moment of the current event. */
    private Moment now;
    /** Whether all managers' reports of this epoch are merged; each new epoch resets it. */
    private boolean agreed;
    /** Whether this manager is shutting down and starts nothing; never reset. */
    private boolean ending;
    /** The services that wait for a pending or running change of configuration; only its own jobs begin for them. */
    private SortedSet<ServiceName> held = new TreeSet<>();

    public CoreContext(int self, ServiceConfiguration configuration, Moment began, long beganWallSeconds) {
        this.self = self;
        this.configuration = configuration;
        this.began = began;
        this.beganWallSeconds = beganWallSeconds;
        members = new ManagerMembers(self);
        attributes = new AttributeTable(self);
        records = new ReplicatedRecords(members::startOf, this::recordChanged);
        now = began;
        configuration.services().forEach(changes::touch);
    }

    private void recordChanged(ServiceName service) {
        touchWithRelatives(service);
        if (configuration.relations().hasNeeds(service)) {
            usedCapacities.clear();
        }
    }

    /** Touches a service, and those whose place depends on its own. */
    public void touchWithRelatives(ServiceName service) {
        changes.touch(service);
        configuration.dependents(service).forEach(changes::touch);
        configuration.relations().affectedBy(service).forEach(changes::touch);
        if (configuration.replicated().isUnit(service)) {
            var whole = configuration.replicated().serviceOf(service);
            changes.touch(whole);
            configuration.relations().affectedBy(whole).forEach(changes::touch);
        }
    }

    private int runner(ServiceRecord record) {
        boolean counts = configuration.has(record.name()) && !configuration.replicated().isInstance(record.name());
        return counts ? MemberChoice.runner(record) : 0;
    }

    public ServiceChanges changes() {
        return changes;
    }

    @Override
    public long writtenLoad(int node) {
        return writtenLoads.of(node);
    }

    @Override
    public Ranking ranking(ServiceName service, List<Integer> considered) {
        return targets.tracks().choice(this, service).ranking(service, considered);
    }

    /** An event is in hand since now. */
    public void at(Moment moment) {
        now = moment;
    }

    public void put(ServicesEffect effect) {
        effects.add(effect);
    }

    public void say(Weight weight, String line) {
        put(new ServicesEffect.Say(weight, line));
    }

    /** Logs a line in RHCS's words, which scripts look for, followed by our own addition. */
    public void report(Weight weight, String known, String more) {
        put(new ServicesEffect.Say(weight, known + (more.isEmpty() ? "" : ": " + more), known));
    }

    public void wake(Duration later, ServicesEvent event) {
        put(new ServicesEffect.WakeAt(now.plus(later), event));
    }

    /** The managers of all members are to hear something, this one too. */
    public void tell(GroupMessage message) {
        put(new ServicesEffect.Tell(members.epoch(), message));
    }

    /** All effects since this was last asked. */
    public List<ServicesEffect> takeEffects() {
        var taken = effects;
        effects = new ArrayList<>();
        return taken;
    }

    @Override
    public ServiceConfiguration configuration() {
        return configuration;
    }

    public void configure(ServiceConfiguration next) {
        for (var service : configuration.services()) {
            configuration.parts(service).forEach(part ->
                    formerUsers.computeIfAbsent(part, _ -> new TreeSet<>()).add(service));
        }
        configuration = next;
        usedCapacities.clear();
        targets.tracks().all().forEach(Track::reopen);
        changes.touchAll();
        next.services().forEach(changes::touch);
        parts.configured();
    }

    /** Services that had a part by a configuration that was in use here before. */
    public List<ServiceName> formerUsers(Part part) {
        return List.copyOf(formerUsers.getOrDefault(part, new TreeSet<>()));
    }

    /** The locks of what services are made of. */
    public PartLocks parts() {
        return parts;
    }

    /** Whether the owner may start single resources of a service: it has their locks, and no copy is identified. */
    public boolean mayStartResources(ServiceName service, ServiceConfiguration by) {
        return parts.has(service, by) && new SightingRules(this, service).againstResourceStarts().isEmpty();
    }

    public RunningAgents calls() {
        return calls;
    }

    public AttributeTable attributes() {
        return attributes;
    }

    /** Touches the services for which it matters what attributes a node has, or whether it takes services. */
    public void nodesChanged() {
        configuration.replicated().all().forEach(changes::touch);
        configuration.relations().requiring().forEach(changes::touch);
    }

    @Override
    public Optional<String> attribute(int node, String name) {
        return attributes.value(node, name);
    }

    @Override
    public List<Integer> missedAtColdStart() {
        return attributes.missed();
    }

    @Override
    public List<Rivals.Side> rivalSides() {
        return attributes.rivals().sides();
    }

    @Override
    public boolean isStoringForcedStart() {
        return attributes.lastForcedStart().filter(start -> !start.confirmed()).isPresent();
    }

    @Override
    public SortedMap<String, Long> usedCapacity(int node) {
        return usedCapacities.computeIfAbsent(node, MasterView.super::usedCapacity);
    }

    /** Whether the steward, which would release the services of a hands-off node, has seen it switched off. */
    public boolean isSwitchedOff(int node) {
        return !members.isMember(node) && attribute(members.steward(), AttributeNames.sawOff(node)).isPresent();
    }

    @Override
    public List<Sighting> sightings(ServiceName unit) {
        return attributes.sightings().of(unit);
    }

    public LocalFindings findings() {
        return findings;
    }

    public HealthWatches health() {
        return health;
    }

    public StartProbes startProbes() {
        return startProbes;
    }

    @Override
    public boolean isProbeDue(ServiceName service) {
        return startProbes.isDue(service) && !startProbes.isInterrupted(service);
    }

    public LocalUnits units() {
        return units;
    }

    @Override
    public Targets targets() {
        return targets;
    }

    @Override
    public void halt(ServiceName service) {
        var track = targets.tracks().of(service);
        track.see(records.version(service), now);
        track.write();
        tell(new GroupMessage.Write(record(service), records.version(service) + 1, false, false, List.of(),
                Intent.STOP));
    }

    public ManagerMembers members() {
        return members;
    }

    public ReplicatedRecords records() {
        return records;
    }

    /** What was decided lately; for those who ask, and for nothing else. */
    public DecisionHistory history() {
        return history;
    }

    public ServiceSteps steps() {
        return steps;
    }

    public ServiceTroubles troubles() {
        return troubles;
    }

    /** Whether all members hold the same records, so that they may be written. */
    public boolean agreed() {
        return agreed;
    }

    /** Whether members come or go at this moment, and all will agree again at once. */
    public boolean isSyncing() {
        return quorate() && members().takesPart() && !agreed && !ending();
    }

    public void agreed(boolean is) {
        agreed = is;
        changes.touchAll();
    }

    /** Whether any service waits for a change of configuration. */
    public boolean reconfiguring() {
        return !held.isEmpty();
    }

    @Override
    public boolean reconfiguring(ServiceName service) {
        return held.contains(service);
    }

    /** From now on exactly these services wait for a change of configuration. */
    public void hold(Collection<ServiceName> services) {
        held.forEach(changes::touch);
        held = new TreeSet<>(services);
        held.forEach(changes::touch);
    }

    /** This member's manager is to end: it starts nothing any more. */
    public void end() {
        ending = true;
    }

    @Override
    public boolean ending() {
        return ending;
    }

    /** The member that decides about all services; 0 if there is none, or each decides itself. */
    public int master() {
        return central() && agreed ? online().stream().findFirst().orElse(0) : 0;
    }

    @Override
    public boolean testsReadiness() {
        return true;
    }

    @Override
    public boolean guardsRemains() {
        return true;
    }

    @Override
    public int self() {
        return self;
    }

    @Override
    public List<Integer> online() {
        return members.online();
    }

    @Override
    public Presence presence(int node) {
        if (members.managers().containsKey(node)) {
            return Presence.ONLINE;
        }
        if (members.isMember(node)) {
            return Presence.SILENT;
        }
        return members.isVictim(node) ? Presence.VICTIM
                : attributes.reservations().nodes().contains(node) ? Presence.SILENT : Presence.GONE;
    }

    @Override
    public Optional<Integer> handsOffFor(ServiceName service) {
        return attributes.reservations().holder(service).or(() -> MasterView.super.handsOffFor(service));
    }

    @Override
    public List<Integer> silent() {
        return configuration.nodes().keySet().stream().filter(n -> presence(n) == Presence.SILENT).toList();
    }

    @Override
    public List<Integer> victims() {
        return members.victims();
    }

    @Override
    public RecoveryNote note(ServiceName service) {
        return records.note(service);
    }

    @Override
    public Optional<String> order(String name) {
        return attributes.orders().value(name);
    }

    @Override
    public boolean mayKnowLaterOrders(int node) {
        return attributes.hasHadKeepers() && attributes.missed().contains(node) && members.isMember(node);
    }

    @Override
    public boolean isStartDue(ServiceName service) {
        return record(service).is(ServiceState.STOPPED) && records.note(service).intent() != Intent.STOP;
    }

    /** Registers a queue for {@link #isStopWaiting}. */
    public void stopsWaitIn(Predicate<ServiceName> queue) {
        stopQueues.add(queue);
    }

    @Override
    public boolean isStopWaiting(ServiceName service) {
        return stopQueues.stream().anyMatch(queue -> queue.test(service));
    }

    @Override
    public boolean isMaintained(int node) {
        return members.isMaintained(node);
    }

    @Override
    public boolean wasSoftlyDrained(int node) {
        return members.wasSoftlyDrained(node);
    }

    @Override
    public boolean isEvacuating(int node) {
        return node == self() && members.isEvacuating();
    }

    @Override
    public boolean quorate() {
        return members.quorate();
    }

    @Override
    public boolean locked() {
        return records.locked() || ending;
    }

    @Override
    public ServiceRecord record(ServiceName service) {
        return records.record(service);
    }

    /** Where it is known what this member has asked to be written. */
    public void proposals(Function<ServiceName, Optional<ServiceRecord>> known) {
        proposals = known;
    }

    @Override
    public ServiceRecord expected(ServiceName service) {
        return proposals.apply(service).orElseGet(() -> record(service));
    }

    @Override
    public Moment now() {
        return now;
    }

    @Override
    public long wallSeconds() {
        return beganWallSeconds + began.until(now).toSeconds();
    }
}
