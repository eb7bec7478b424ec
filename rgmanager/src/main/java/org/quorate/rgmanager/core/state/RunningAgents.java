package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.Promotion;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.time.Moment;

/**
 * The agent calls of this node, at most one for each service. They wait in the {@link AgentQueue}, so their time limit
 * begins when they run. Reports those that take long.
 */
public final class RunningAgents {
    /** A call is reported when it has run this long, and again each time its age has doubled. */
    private static final Duration SLOW = Duration.ofSeconds(30);
    /** A call is shown to those who ask once it has run this long. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(3);

    private final CoreContext context;
    /** By service, the call whose AgentEnded has not arrived. */
    private final SortedMap<ServiceName, Call> running = new TreeMap<>();

    /**
     * Services whose traversal waits for a resource that another traversal operates, and maybe some that no longer do.
     */
    private final SortedSet<ServiceName> heldUp = new TreeSet<>();

    private final AgentQueue queue = new AgentQueue();
    private final AgentLanes lanes = new AgentLanes();
    /** The latest ticket; only grows. */
    private long tickets;
    /** The moment of the latest AgentsDue timer; none is set before it has passed. */
    private Moment wakeUp = Moment.START;

    private record Call(RunAgent agent, Moment since, Duration reportAt) {}

    RunningAgents(CoreContext context) {
        this.context = context;
    }

    /** A number for the calls of one traversal. Of equal priority, lower numbers run first. */
    public long ticket() {
        return ++tickets;
    }

    /** Has an agent run: now, or when it is its turn. */
    public void begin(ServiceName service, RunAgent agent, AgentPriority priority, long ticket) {
        queue.add(new AgentQueue.Waiting(service, agent, priority, ticket));
    }

    /** Runs an instance's agent when it is its turn, and after the earlier calls of that instance's agents. */
    public void beginFor(ServiceName instance, ServiceName caller, RunAgent agent, AgentPriority priority,
            long ticket) {
        var call = new AgentQueue.Waiting(caller, agent, priority, ticket);
        if (lanes.add(instance, call)) {
            queue.add(call);
        }
    }

    /** Runs the calls whose turn it is. It ends each event, when all that compete are known. */
    public void dispatch() {
        for (var next = queue.next(context.now()); next.isPresent(); next = queue.next(context.now())) {
            running.put(next.get().service(), new Call(next.get().agent(), context.now(), SLOW));
            run(next.get().service(), next.get().agent());
        }
        if (queue.size() > 0 && !context.now().isBefore(wakeUp)) {
            wakeUp = queue.nextFreeSlot();
            context.put(new ServicesEffect.WakeAt(wakeUp, new ServicesEvent.AgentsDue()));
        }
    }

    /** Runs the agent. A promote fails at once if the node ceased to be a candidate while the call waited. */
    private void run(ServiceName service, RunAgent agent) {
        Optional.of(agent).filter(call -> call.operation().equals("promote"))
                .flatMap(_ -> new Promotion(context, service).against(context.self())).ifPresentOrElse(
                        why -> context.wake(Duration.ZERO, new ServicesEvent.AgentEnded(service, agent.node(), 1, why,
                                ServicesEvent.AgentEnded.Cause.EXITED)),
                        () -> context.put(new ServicesEffect.RunTheAgent(service, agent)));
    }

    /** Lets a service's waiting call run at once. */
    public void hurry(ServiceName service) {
        queue.remove(service).ifPresent(call -> begin(service, call.agent(), AgentPriority.AT_ONCE, call.ticket()));
    }

    /** Cancels a service's call if it has not begun, and returns whether so. Its AgentEnded follows as usual. */
    public boolean withdraw(ServiceName service) {
        var call = queue.remove(service).or(() -> lanes.blocked(service));
        call.flatMap(_ -> lanes.remove(service)).ifPresent(queue::add);
        call.ifPresent(one -> context.wake(Duration.ZERO, ServicesEvent.AgentEnded.killed(service,
                one.agent().node(), ServicesEvent.AgentEnded.Cause.CANCELLED)));
        return call.isPresent();
    }

    public void ended(ServiceName service) {
        running.remove(service);
        queue.ended(service);
        lanes.remove(service).ifPresent(queue::add);
    }

    /** A service's traversal cannot go on before another agent has ended. */
    public void holdUp(ServiceName service) {
        heldUp.add(service);
    }

    public boolean isHeldUp(ServiceName service) {
        return heldUp.contains(service);
    }

    /** The services whose traversals are to be resumed, now that an agent has ended. */
    public List<ServiceName> takeHeldUp() {
        var taken = List.copyOf(heldUp);
        heldUp.clear();
        return taken;
    }

    /** The call that a service has been waiting for noticeably long, in words. */
    public Optional<String> awaitedBy(ServiceName service) {
        return Optional.ofNullable(running.get(service)).filter(call -> age(call).compareTo(NOTICEABLE) >= 0)
                .map(this::words).or(() -> queue.find(service).map(call -> call.agent().subject() + " is one of "
                        + queue.size() + " agent calls that wait for their turn on " + context.nameOf(context.self())));
    }

    /** Reports slow calls. The first report of each goes into the service's history, which all nodes show. */
    public void reportSlow() {
        running.replaceAll((service, call) -> {
            if (age(call).compareTo(call.reportAt()) < 0) {
                return call;
            }
            if (call.reportAt().equals(SLOW)) {
                new Decisions(context).tell(service, "wait for an agent", words(call));
            } else {
                context.say(Weight.WARNING, service + " still waits: " + words(call));
            }
            return new Call(call.agent(), call.since(), call.reportAt().multipliedBy(2));
        });
    }

    private Duration age(Call call) {
        return call.since().until(context.now());
    }

    private String words(Call call) {
        if (call.agent().isHealthCheck()) {
            // The wait consists of many short calls, whose times mean nothing to a reader.
            return "the health check of " + call.agent().type() + ":" + call.agent().name() + " has yet to pass on "
                    + context.nameOf(context.self());
        }
        var limit = call.agent().timeout();
        return call.agent().subject() + " has been running on " + context.nameOf(context.self()) + " for "
                + age(call).toSeconds() + " s; "
                + (limit.isZero() ? "cluster.conf sets no limit" : "its limit is " + limit.toSeconds() + " s");
    }
}
