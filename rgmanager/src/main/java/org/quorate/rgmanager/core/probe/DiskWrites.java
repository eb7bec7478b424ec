package org.quorate.rgmanager.core.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.exclusive.Mounts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.StoredDisks;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.worker.DiskCalls;
import org.quorate.time.Moment;

/** The beginning and the end of each entry of the {@link StoredDisks}. */
public final class DiskWrites {
    /** The members' disks take milliseconds. If they take longer, the service matters more, and the steward stores. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final CoreContext context;
    private final AttributeWrites writes;
    private final StoredDisks stored;
    /** By service, the probe's result that its start gets once the identity is stored. */
    private final SortedMap<ServiceName, Held> held = new TreeMap<>();
    /** By service, the disks that its present start on this node has stored. */
    private final SortedMap<ServiceName, List<Part>> onTrial = new TreeMap<>();
    /** The last list for the agents, by type and configured name. */
    private SortedMap<String, String> listed = new TreeMap<>();
    /** Whether that list has changed since {@link #takeRelisted}. */
    private boolean relisted;

    private record Held(AgentEnded probe, Moment until) {}

    DiskWrites(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
        stored = context.attributes().disks();
    }

    /** Takes the end of the probe before a start, and returns whether the start gets that as a later event instead. */
    boolean agentEnded(AgentEnded probe) {
        var disk = context.findings().takeIdentifying(probe.service()).filter(_ -> probe.identity().isKnown());
        if (disk.isEmpty()) {
            return false;
        }
        var known = stored.identity(disk.get().part());
        var objection = known.isEmpty() ? claimOn(disk.get(), probe.identity())
                : known.filter(one -> probe.identity().compare(one) == Identity.Match.OTHER)
                        .map(_ -> describeOther(disk.get(), probe));
        // What is in use in another way may be the node's own. If the start succeeds, its owner tells the identity.
        if (objection.isEmpty() && (known.isPresent() || probe.exitCode() == AgentExit.MISPLACED)) {
            return false;
        }
        var waiting = new Held(probe, context.now().plus(PATIENCE));
        held.put(probe.service(), waiting);
        objection.ifPresentOrElse(why -> refuse(waiting, why), () -> storeBeforeStart(disk.get(), waiting));
        return true;
    }

    /** Another service's disk is no replacement, and accepting it would only drop the stored identity. */
    private String describeOther(Disk disk, AgentEnded probe) {
        return claimOn(disk, probe.identity()).orElseGet(() -> disk.name()
                + " is another disk here than the stored one; if it was replaced, run "
                + new DiskCalls(probe.service(), disk, stored).acceptCommand());
    }

    /**
     * Why a first start must not take a disk: it is another resource's. Two services may take turns with a disk, but
     * only if the other is stopped by an order, and the name cannot have changed its disk by itself.
     */
    private Optional<String> claimOn(Disk disk, Identity found) {
        var by = context.configuration();
        return (disk.isExclusive() ? stored.othersWith(found, disk.part()) : List.<Part>of()).stream()
                .flatMap(other -> by.userOf(other).filter(user -> Mounts.isKernelName(disk.name())
                                || !context.record(user).is(ServiceState.DISABLED))
                        .map(user -> disk.name() + " is the disk of " + user + " here, which has it as " + other
                                + "; give each service its own disk, by a name in /dev/disk/by-id").stream())
                .findFirst();
    }

    private void storeBeforeStart(Disk disk, Held waiting) {
        var identity = waiting.probe().identity();
        var entry = next(disk.part(), identity);
        context.wake(PATIENCE, new ServicesEvent.RecoveryDue());
        // All members hear the writes in one order, so of two first starts on one disk, the later sees the earlier.
        writes.write(entry.attribute(disk.part(), false), _ -> claimOn(disk, identity).ifPresentOrElse(why -> {
            forget(disk.part());
            refuse(waiting, why);
        }, () -> writes.write(entry.attribute(disk.part(), true), _ -> release(waiting, waiting.probe()))));
        var service = waiting.probe().service();
        if (context.record(service).is(ServiceState.STARTING)) {
            onTrial.computeIfAbsent(service, _ -> new ArrayList<>()).add(disk.part());
        }
        tell(service, disk, identity);
    }

    /** A record was replaced. A first start that fails may have met the node's own disk, so the next begins anew. */
    void written(GroupMessage.Write write) {
        var service = write.record().name();
        if (write.failedStart() && write.record().owner() == context.self()) {
            onTrial.getOrDefault(service, List.of()).forEach(this::forget);
        }
        onTrial.remove(service);
    }

    private void tell(ServiceName service, Disk disk, Identity identity) {
        context.say(Weight.EVENT, service + ": storing the identity of " + disk.name() + ": " + identity.text());
    }

    private void refuse(Held waiting, String why) {
        var probe = waiting.probe();
        release(waiting, new AgentEnded(probe.service(), probe.node(), AgentExit.OTHER_DISK, why, probe.cause()));
    }

    private void release(Held waiting, AgentEnded result) {
        if (held.remove(result.service(), waiting)) {
            context.wake(Duration.ZERO, result);
        }
    }

    /** Stores the identity of a disk that runs here without a first start: it was adopted, or began with 0.6.0. */
    void adopted(ServiceName service, Disk disk, Identity identity) {
        if (stored.identity(disk.part()).isEmpty()) {
            tell(service, disk, identity);
            write(disk.part(), next(disk.part(), identity));
        }
    }

    /** An administrator says that these disks of a service were replaced. The next start stores what it finds. */
    public void accept(ServiceName service, List<Disk> disks) {
        for (var disk : disks) {
            new Decisions(context).tell(service, "accept another disk as " + disk.name(), "an administrator's order");
            forget(disk.part());
        }
    }

    private void forget(Part part) {
        write(part, next(part, Identity.UNKNOWN));
    }

    private StoredDisks.Entry next(Part part, Identity identity) {
        return stored.next(part, context.configuration().version(), identity);
    }

    private void write(Part part, StoredDisks.Entry entry) {
        Stream.of(false, true).forEach(forever -> writes.send(entry.attribute(part, forever)));
    }

    /** Another configuration is in use. A name that it no longer has may come back for another disk. */
    void configured(ServiceConfiguration old) {
        old.disks().map(Disk::part).distinct().filter(part -> isSteward() && stored.identity(part).isPresent()
                        && context.configuration().userOf(part).isEmpty())
                .forEach(part -> write(part, stored.next(part, old.version(), Identity.UNKNOWN)));
        list();
    }

    private boolean isSteward() {
        return context.members().steward() == context.self();
    }

    /** The steward stores what could not be stored when it was written, and deletes what cluster.conf has dropped. */
    void tick() {
        if (!isSteward() || !context.attributes().isComplete()) {
            return;
        }
        var by = context.configuration();
        new TreeMap<>(stored.all()).forEach((part, entry) -> {
            String name = AttributeNames.identity(part.name());
            if (by.userOf(part).isPresent()) {
                var lasting = entry.serial() == 0 ? next(part, entry.identity()) : entry;
                Optional.of(lasting.attribute(part, true)).filter(write -> !context.attributes().has(write))
                        .ifPresent(writes::store);
            } else if (entry.serial() > 0 && entry.version() < by.version()) {
                Stream.of(true, false).map(forever -> NodeAttribute.of(0, name, forever, Optional.empty()))
                        .filter(write -> !context.attributes().has(write)).forEach(writes::store);
            }
        });
    }

    /** Ends the waits that are over, and keeps the agents' list up to date. */
    void look() {
        for (var waiting : held.values().stream().filter(one -> !context.now().isBefore(one.until())).toList()) {
            var probe = waiting.probe();
            // Only an identity that all members have heard keeps a second service off the disk.
            if (context.configuration().diskAt(probe.node()).flatMap(disk -> stored.identity(disk.part())).isEmpty()) {
                refuse(waiting, "the members have not heard the identity of its disk in time");
            } else {
                context.say(Weight.WARNING, probe.service() + " starts before the identity of its disk is stored");
                release(waiting, probe);
            }
        }
        if (stored.takeChanged()) {
            list();
        }
    }

    private void list() {
        var now = new TreeMap<String, String>();
        context.configuration().disks().filter(Disk::comparesItself).forEach(disk -> stored.identity(disk.part())
                .ifPresent(identity -> now.put(disk.use().resource().type() + ":" + disk.name(), identity.text())));
        if (!now.equals(listed)) {
            listed = now;
            relisted = true;
            context.put(new ServicesEffect.ListDisks(now));
        }
    }

    /** Whether a test of this node's readiness may now have another result; true once. */
    public boolean takeRelisted() {
        boolean was = relisted;
        relisted = false;
        return was;
    }
}
