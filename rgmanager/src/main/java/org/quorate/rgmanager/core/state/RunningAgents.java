package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;
import org.quorate.time.Moment;

/** The agent calls that run on this node, at most one for each service. Reports those that take long. */
public final class RunningAgents {
    /** A call is reported when it has run this long, and again each time its age has doubled. */
    private static final Duration SLOW = Duration.ofSeconds(30);
    /** A call is shown to those who ask once it has run this long. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(3);

    private final CoreContext context;
    /** By service, the call whose AgentEnded has not arrived. */
    private final SortedMap<ServiceName, Call> running = new TreeMap<>();

    /** Services whose walk waits for a resource that another walk operates, and maybe some that no longer do. */
    private final SortedSet<ServiceName> heldUp = new TreeSet<>();

    private record Call(RunAgent agent, Moment since, Duration reportAt) {}

    RunningAgents(CoreContext context) {
        this.context = context;
    }

    /** Has an agent run. */
    public void begin(ServiceName service, RunAgent agent) {
        running.put(service, new Call(agent, context.now(), SLOW));
        context.put(new ServicesEffect.RunTheAgent(service, agent));
    }

    public void ended(ServiceName service) {
        running.remove(service);
    }

    /** A service's walk cannot go on before another agent has ended. */
    public void holdUp(ServiceName service) {
        heldUp.add(service);
    }

    public boolean isHeldUp(ServiceName service) {
        return heldUp.contains(service);
    }

    /** The services whose walks are to be resumed, now that an agent has ended. */
    public List<ServiceName> takeHeldUp() {
        var taken = List.copyOf(heldUp);
        heldUp.clear();
        return taken;
    }

    /** The call that a service has been waiting for noticeably long, in words. */
    public Optional<String> awaitedBy(ServiceName service) {
        return Optional.ofNullable(running.get(service)).filter(call -> age(call).compareTo(NOTICEABLE) >= 0)
                .map(this::words);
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
        var limit = call.agent().timeout();
        return call.agent().subject() + " has been running on " + context.nameOf(context.self()) + " for "
                + age(call).toSeconds() + " s; "
                + (limit.isZero() ? "cluster.conf sets no limit" : "its limit is " + limit.toSeconds() + " s");
    }
}
