package org.quorate.rgmanager.core.probe;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.Sighting.Credence;
import org.quorate.protocol.rgmanager.Sighting.Kind;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Sightings;
import org.quorate.rgmanager.core.change.ChangeScope;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** The beginning and the end of each {@link Sighting}. */
public final class SightingWrites {
    private final CoreContext context;
    private final Workers workers;
    private final AttributeWrites writes;
    private final Sightings sightings;
    private final Credibility credibility;
    /** False only in a prediction, whose clock is virtual. */
    private boolean dates = true;

    SightingWrites(CoreContext context, Workers workers, AttributeWrites writes, Credibility credibility) {
        this.credibility = credibility;
        this.context = context;
        this.workers = workers;
        this.writes = writes;
        sightings = context.attributes().sightings();
    }

    void enterPrediction() {
        dates = false;
    }

    /** The owner's stop has left a disk in use. The later probes of this node end the finding. */
    void leftInUse(Disk disk, AgentEnded probe) {
        var service = context.configuration().replicated().serviceOf(probe.service());
        var standing = new SightingRules(context, service).probedOn(context.self());
        boolean isOther = context.attributes().disks().identity(disk.part())
                .filter(stored -> probe.identity().compare(stored) == Identity.Match.OTHER).isPresent();
        if (!isOther && standing.filter(seen -> seen.has(Credence.OVERRULED)).isEmpty()) {
            var found = new TreeMap<String, String>();
            found.put(probe.node(), probe.identity().text());
            probed(standing, Optional.of(new Sighting(service, context.self(), Kind.MISPLACED, probe.node(),
                    context.wallSeconds(), context.configuration().version(), ProbeResult.cut(probe.output()),
                    Credence.FULL, found)));
        }
    }

    /** A probe of this node has ended. */
    void probed(Optional<Sighting> before, Optional<Sighting> found) {
        String here = context.nameOf(context.self());
        var now = found.map(seen -> dates ? seen : seen.undated());
        if (now.isEmpty()) {
            before.filter(seen -> seen.kind().isStray() && SightingRules.objects(seen)).ifPresent(seen ->
                    new Decisions(context).tell(seen.service(), "probe on " + here, "the stray copy has gone"));
            before.ifPresent(this::withdraw);
        } else if (!now.equals(before)) {
            var seen = found.orElseThrow();
            new Decisions(context).tell(seen.service(), "probe on " + here, seen.words(here) + seen.details()
                    .map(details -> ": " + details).orElse(""));
            write(seen.node(), Sightings.attribute(now.get()));
        }
    }

    /** A record was replaced. Some agents elect by failing a promotion, which is no fault of the node. */
    void written(ServiceRecord before, GroupMessage.Write write) {
        var record = write.record();
        if (write.failedStart()) {
            doubt(record.name(), record.owner());
        }
        if (write.failedStart() && record.owner() == context.self()
                && context.units().promotions(record.name()).allMatch(TreeNode::inUse)) {
            startFailed(record.name());
        } else if (record.is(STARTED) && !(before.is(STARTED) && before.owner() == record.owner())) {
            sightings.of(record.name()).stream().filter(seen -> seen.node() == record.owner()).forEach(this::withdraw);
        }
    }

    /** A finding by name steers no further start to a node on which one has failed. */
    private void doubt(ServiceName service, int node) {
        new SightingRules(context, service).probedOn(node)
                .flatMap(seen -> SightingRules.judge(context.configuration(), seen))
                .filter(seen -> seen.has(Credence.NAME_ONLY)).ifPresent(seen -> {
                    context.configuration().root(service).stream().flatMap(TreeNode::subtree)
                            .filter(use -> node == context.self() && seen.resources().contains(use.path()))
                            .forEach(credibility::misled);
                    write(node, Sightings.attribute(seen.as(Credence.DOUBTED)));
                });
    }

    private void startFailed(ServiceName service) {
        if (new SightingRules(context, service).failedStart(context.self()).isEmpty()) {
            String resource = context.configuration().root(service).stream().flatMap(TreeNode::subtree)
                    .filter(use -> use.checks().startFailed()).map(TreeNode::path).findFirst().orElse(service.text());
            write(context.self(), Sightings.attribute(new Sighting(service, context.self(), Kind.START_FAILED, resource,
                    context.wallSeconds(), context.configuration().version(),
                    ProbeResult.cut(workers.of(service).cause()))));
        }
    }

    /** An administrator clears a service. A node that can look for itself keeps what it sees. */
    public void clear(ServiceName service) {
        for (var seen : where(one -> context.configuration().replicated().serviceOf(one.service()).equals(service))) {
            if (seen.is(Kind.START_FAILED) || !context.isOnline(seen.node())) {
                withdraw(seen);
            } else if (seen.is(Kind.HUNG)) {
                write(seen.node(), Sightings.attribute(seen.as(Kind.WAIVED)));
            }
        }
    }

    /** The finding that an order to overrule is about. */
    public Optional<Sighting> toOverrule(ServiceName service, int node) {
        return new SightingRules(context, service).probedOn(node).filter(seen -> !seen.is(Kind.VACATED));
    }

    /** An administrator says that a finding is not to count. So it replaces no start either. */
    public void overrule(ServiceName service, int node) {
        toOverrule(service, node).ifPresent(seen -> write(node, Sightings.attribute(seen.as(Credence.OVERRULED))));
        if (node == context.self()) {
            context.findings().active(service, List.of());
        }
    }

    /** Nothing runs on a node that was fenced. */
    public void fenced(int node) {
        where(seen -> seen.node() == node && !seen.is(Kind.START_FAILED)).forEach(this::withdraw);
    }

    /** Another configuration is in use. A node that had it earlier may have seen something by it already. */
    public void configured(ServiceConfiguration old) {
        var now = context.configuration();
        where(seen -> seen.version() < now.version() && (!context.isConfigured(seen.node())
                || (seen.is(Kind.START_FAILED) ? !ChangeScope.isSame(old, now, seen.service())
                        : !now.has(seen.service())))).forEach(this::withdraw);
    }

    private List<Sighting> where(Predicate<Sighting> condition) {
        return sightings.all().stream().filter(condition).toList();
    }

    private void withdraw(Sighting seen) {
        write(seen.node(), Sightings.withdrawal(seen));
    }

    /** The value counts here at once. Only one member sends it, so that a late echo cannot undo a newer value. */
    private void write(int node, NodeAttribute value) {
        if (context.self() == (context.isOnline(node) ? node : context.members().steward())) {
            writes.send(value);
        }
        writes.apply(value);
    }

    /** Lets the owners go on that have waited for a stray copy, and stores what has changed. */
    void look() {
        for (String name : sightings.takeChanged()) {
            workers.find(Sightings.serviceOf(name)).ifPresent(Worker::lookAtLock);
            if (context.members().steward() == context.self() && context.attributes().isComplete()) {
                sightings.toStore(name).ifPresent(writes::store);
            }
        }
    }
}
