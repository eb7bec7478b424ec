package org.quorate.rgmanager.core.state;

import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.CheckTimedOut;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.ServiceChanged.Step;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.TypedDecision;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.wording.Wording;

/** The steps of services for the record of events. Managers that have heard the same give equal events. */
public final class ServiceSteps {
    private final CoreContext context;
    /** The services whose latest write has told of a failed start. The next write has the agent's error. */
    private final SortedSet<ServiceName> notStarted = new TreeSet<>();

    ServiceSteps(CoreContext context) {
        this.context = context;
    }

    /** A write has been applied. */
    public void written(ServiceRecord before, GroupMessage.Write write) {
        var after = write.record();
        if (write.failedStart()) {
            notStarted.add(after.name());
            return;
        }
        boolean startFailed = notStarted.remove(after.name()) && before.is(STARTING) && before.owner() == nodeOf(after);
        // The reason of a start repeats the step before it, and adds the score of every node.
        String why = write.decided().isEmpty() || after.is(STARTING) ? "" : write.decided().getLast().why();
        (startFailed ? Optional.of(Step.START_FAILED) : step(before, after))
                .ifPresent(step -> put(after.name(), step, nodeOf(after), write.version(), why));
    }

    private static int nodeOf(ServiceRecord record) {
        return record.owner() == 0 ? record.lastOwner() : record.owner();
    }

    private static Optional<Step> step(ServiceRecord before, ServiceRecord after) {
        if (before.state() == after.state() && before.owner() == after.owner()) {
            return before.frozen() != after.frozen() ? Optional.of(after.frozen() ? Step.FROZEN : Step.THAWED)
                    : Optional.of(Step.PART_FAILED).filter(_ -> after.partial() && !before.partial());
        }
        return switch (after.state()) {
            case STARTING -> Optional.of(Step.STARTING);
            case STARTED -> Optional.of(Step.STARTED)
                    .filter(_ -> !before.is(MIGRATING) || before.owner() != after.owner());
            case STOPPING -> Optional.of(Step.STOPPING).filter(_ -> before.is(STARTED, STARTING, MIGRATING));
            case STOPPED -> Optional.of(Step.STOPPED);
            case DISABLED -> Optional.of(Step.DISABLED);
            case RECOVERABLE -> Optional.of(Step.FAILED);
            case FAILED -> Optional.of(Step.STOP_FAILED);
            case RECOVERING, MIGRATING, CHECKING, UNINITIALIZED -> Optional.empty();
        };
    }

    /** A decision has been made here, or is heard of for the first time. */
    public void decided(ServiceName service, TypedDecision decision) {
        if (decision.kind() == DecisionKind.PART_FAILURE) {
            put(service, Step.PART_FAILED, decision.node(), decision.number(), decision.why());
        }
    }

    /** A status check of a service or its instance has reached its time limit on this node. */
    public void checkTimedOut(ServiceName unit, Duration limit) {
        context.put(new ServicesEffect.RecordEvent(
                new CheckTimedOut(context.configuration().replicated().serviceOf(unit).text(), limit.toMillis())));
    }

    /** A new epoch has come, and the records are still those of the last one. */
    public void installed(Epoch epoch) {
        if (!epoch.quorate()) {
            context.troubles().forgetOutages();
        }
        // A node that has failed and started anew is among the departures, but is no victim.
        var lost = Stream.concat(epoch.left().stream().filter(gone -> !gone.clean()).map(Departure::id),
                epoch.victims().stream().map(Victim::id).filter(id -> context.members().isMember(id.number())))
                .map(NodeId::number).toList();
        if (!lost.isEmpty()) {
            context.records().where(one -> lost.contains(one.record().owner()))
                    .forEach(one -> put(one.record().name(), Step.LOST, one.record().owner(), one.version(), ""));
        }
    }

    /** This node stops a service without a write, because it has lost its quorum or its cmand. */
    public void abandoned(ServiceName service, String why) {
        put(service, Step.STOPPING, context.self(), context.records().version(service), why);
    }

    private void put(ServiceName unit, Step step, int node, long version, String why) {
        var replicated = context.configuration().replicated();
        int where = replicated.unit(unit).filter(one -> one.isInstance()).map(one -> one.node()).orElse(node);
        context.put(new ServicesEffect.RecordEvent(new ServiceChanged(replicated.serviceOf(unit).text(), step,
                where == 0 ? "" : context.nameOf(where), replicated.isInstance(unit), version,
                Wording.QUORATE.text(why))));
    }
}
