package org.quorate.rgmanager.core.recovery;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.tree.ResourceState;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.time.Moment;

/**
 * {@code stop_failure="fence"}: a node that cannot stop a service moves its other services away, and then asks the
 * other members to remove it. They do so on hearing the request, so a survivor always knows of it afterwards.
 *
 * <p>Each failure is judged once. A node that waits keeps waiting, because an administrator may be at work on it.
 */
public final class StopFailureFencing {
    private static final Duration EVACUATION = Duration.ofSeconds(60);
    /** The removal takes milliseconds, unless no other manager answers. */
    private static final Duration REMOVAL = Duration.ofSeconds(15);
    private static final Duration BETWEEN_FENCINGS = Duration.ofHours(1);

    private final CoreContext context;
    private final Workers workers;
    /** Services that are failed on this node and were judged. */
    private final SortedSet<ServiceName> judged = new TreeSet<>();
    /** Those of {@link #judged} for which this node is to be fenced; empty exactly in stage IDLE, between events. */
    private final SortedSet<ServiceName> causes = new TreeSet<>();
    /** When this member last heard a request for each service. Unlike the record's note, it trusts no other clock. */
    private final SortedMap<ServiceName, Moment> heard = new TreeMap<>();
    /** Goes IDLE, EVACUATING, ASKING, and back to IDLE from either; changes together with {@link #deadline}. */
    private Stage stage = Stage.IDLE;
    /** The end of the present stage. */
    private Moment deadline = Moment.START;
    /** The epoch in which the request was last sent; 0 if it has to be sent. */
    private long askedIn;
    private final Watchlist changed;
    private final Watchlist staying;

    private enum Stage { IDLE, EVACUATING, ASKING }

    public StopFailureFencing(CoreContext context, Workers workers) {
        this.context = context;
        this.workers = workers;
        changed = context.changes().watch("failed stops", service -> judged.contains(service) ? !isFailedHere(service)
                : isFailedHere(service) && !context.reconfiguring(service));
        staying = context.changes().watch("evacuation", this::stays);
    }

    private boolean stays(ServiceName service) {
        return context.record(service).owner() == context.self() && !context.record(service).frozen();
    }

    /** Whether this node is about to be fenced: it gives its services away, and its manager must not exit. */
    public boolean isUnderWay() {
        return stage != Stage.IDLE;
    }

    /** A member's write was applied, or found void. */
    public void written(int from, GroupMessage.Write write) {
        if (write.intent() != Intent.FENCE) {
            return;
        }
        var service = write.record().name();
        if (!context.record(service).equals(write.record())) {
            askedIn = from == context.self() ? 0 : askedIn;
            return;
        }
        heard.put(service, context.now());
        if (from != context.self()) {
            context.put(new ServicesEffect.KillNode(context.nameOf(from),
                    "it could not stop " + service + ", which has stop_failure=\"fence\""));
        }
    }

    public void look() {
        if (!context.agreed()) {
            return;
        }
        var services = changed.take();
        services.stream().filter(judged::remove).forEach(causes::remove);
        // An update may remove the service, or change its setting.
        services.stream().filter(service -> isFailedHere(service) && judged.add(service))
                .filter(this::callsForFencing).forEach(this::judge);
        boolean late = !context.now().isBefore(deadline);
        if (stage == Stage.EVACUATING && (late || isEvacuated())) {
            causes.removeIf(service -> waits(service, obstacle(service)));
            enter(Stage.ASKING, REMOVAL);
        } else if (stage == Stage.ASKING && late) {
            causes.removeIf(service -> waits(service, Optional.of("no other member has removed this node")));
        }
        if (stage == Stage.ASKING && askedIn != context.members().epoch()) {
            askedIn = context.members().epoch();
            causes.removeIf(service -> waits(service, useless(service)));
            causes.forEach(this::ask);
        }
        if (causes.isEmpty()) {
            stage = Stage.IDLE;
        }
    }

    private boolean isFailedHere(ServiceName service) {
        return context.record(service).is(FAILED) && context.record(service).lastOwner() == context.self();
    }

    /** A failed migration makes a service failed too, and so does a failed stop on a node that did not run it. */
    private boolean callsForFencing(ServiceName service) {
        var worker = workers.of(service);
        return context.configuration().fencesAfterFailedStop(service) && worker.lock().isHeld() && worker
                .configuration().flatMap(by -> by.root(service)).filter(root -> root.state() == ResourceState.FAILED)
                .isPresent();
    }

    private void judge(ServiceName service) {
        if (waits(service, obstacle(service))) {
            return;
        }
        causes.add(service);
        new Decisions(context).tell(service, "fence " + here(), "its stop failed; the node's other services move away"
                + " first, for at most " + EVACUATION.toSeconds() + " s");
        if (stage == Stage.IDLE) {
            enter(Stage.EVACUATING, EVACUATION);
        }
    }

    private void enter(Stage next, Duration limit) {
        stage = next;
        askedIn = 0;
        deadline = context.now().plus(limit);
        context.wake(limit, new ServicesEvent.RecoveryDue());
    }

    /** An instance cannot stop under a primary that has failed to. */
    private boolean isEvacuated() {
        return workers.busy().isEmpty() && (!staying.hasAny() || workers.services().stream().filter(this::stays)
                .map(context.configuration().replicated()::serviceOf).allMatch(causes::contains));
    }

    private void ask(ServiceName service) {
        context.tell(new GroupMessage.Write(context.record(service).in(FAILED, context.wallSeconds()),
                context.records().version(service) + 1, false, false, List.of(), Intent.FENCE));
    }

    /** Whether there is a reason to wait for the administrator instead; it is then logged. */
    private boolean waits(ServiceName service, Optional<String> reason) {
        reason.ifPresent(why -> new Decisions(context).tell(service, "wait instead of fencing " + here(), why));
        return reason.isPresent();
    }

    private Optional<String> obstacle(ServiceName service) {
        if (context.records().note(service).intent() != Intent.RUN) {
            return Optional.of("an administrator asked for the stop");
        }
        return hasFencedLately(service) ? Optional.of("it has had a node fenced within the last hour")
                : useless(service);
    }

    private boolean hasFencedLately(ServiceName service) {
        long fencedAt = context.records().note(service).fencedAt();
        return fencedAt != 0 && Math.abs(context.wallSeconds() - fencedAt) < BETWEEN_FENCINGS.toSeconds()
                || heard.containsKey(service) && context.now().isBefore(heard.get(service).plus(BETWEEN_FENCINGS));
    }

    /** Why the service would not come back after the fencing, if so. */
    private Optional<String> useless(ServiceName service) {
        if (!context.members().isQuorateWithoutSelf()) {
            return Optional.of("the other members would lose quorum");
        }
        if (context.records().locked()) {
            return Optional.of("no other member could run it, because starts are locked");
        }
        var others = context.online().stream().filter(node -> node != context.self()).toList();
        boolean place = context.configuration().has(service)
                && others.stream().anyMatch(node -> couldRun(service, node));
        return place ? Optional.empty() : Optional.of("no other member could run it");
    }

    /** Some agents give their scores only once the primary is gone, so a running instance has to do. */
    private boolean couldRun(ServiceName service, int node) {
        if (context.isUnit(service)) {
            return context.record(ReplicatedServices.instance(context.configuration().replicated().serviceOf(service),
                    node)).is(STARTED);
        }
        return new StartRule(context, service).againstNode(node).isEmpty();
    }

    private String here() {
        return context.nameOf(context.self());
    }
}
