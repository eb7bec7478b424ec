package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.quorate.event.ClusterEvent;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;
import org.quorate.wording.Wording;

/** Some nodes with their managers, a lock service, fencing and agents, all on virtual time and from one seed. */
public final class World {
    private final RandomGenerator chance;
    private final VirtualTime time;
    private final SimulatedAgents agents;
    private final SortedMap<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, Supplier<ServiceConfiguration>> versions = new LinkedHashMap<>();
    private Supplier<ServiceConfiguration> configurations;
    /** What {@link #configurations} supplies, for the world's own checks. Each manager reads a copy of its own. */
    private ServiceConfiguration inForce;
    private long clients;
    final SimulatedMembership membership;
    final LockService locks;
    final SimulatedDatabases databases;
    final SimulatedHealth health = new SimulatedHealth(this);

    final List<String> story;
    /** The agent calls other than {@link #probes}. */
    final List<ServicesEffect.RunTheAgent> calls = new ArrayList<>();
    final List<ServicesEffect.RunTheAgent> probes = new ArrayList<>();
    final Map<Long, RgReply> answers = new LinkedHashMap<>();
    final Map<Long, ServiceFacts> factsByClient = new LinkedHashMap<>();
    Wording wording = Wording.RHCS;
    List<ResourceFact> resources = List.of();

    /** Makes each call into a core, so that a test can measure it. */
    Function<Supplier<List<ServicesEffect>>, List<ServicesEffect>> core = Supplier::get;
    /** Whether the checks that look at all services are made after each event and before each start. */
    boolean audited = true;

    double agentFailures;
    double stopFailures;
    boolean fencingFails;
    /** Whether one node alone is quorate. */
    boolean twoNode;
    /** Exit codes that agents are made to give, by "stop ip:10.0.0.1", or by "stop ip:10.0.0.1 on 2" for one node. */
    final Map<String, Integer> exitCodes = new TreeMap<>();
    /** The identities that probes tell, by the same keys as {@link #exitCodes}. */
    final Map<String, String> identities = new TreeMap<>();
    /** Agent calls that take this long, by the same keys as {@link #exitCodes}. */
    final Map<String, Duration> durations = new TreeMap<>();
    /** What people were told, by any node. */
    public final List<String> notices = new ArrayList<>();
    /** Hears what nodes log in the words of RHCS. */
    BiConsumer<Integer, String> known = (node, line) -> { };
    /** Hears the events that nodes record. */
    BiConsumer<Integer, ClusterEvent> recorded = (node, event) -> { };
    /** Whether the members hear of each fencing before its victim is back. */
    public boolean fencingIsAlwaysTold;
    /** Whether an epoch without the victim comes before that word, as it does with voting records. */
    public boolean fencingMakesAnEpoch;
    boolean scriptsAreIdle;
    /** By node: until when its messages to the managers are held up. */
    final Map<Integer, Moment> heldUntil = new TreeMap<>();
    /** By node: the writes that it misses, as it does if its next epoch overtakes them. A new epoch must follow. */
    final Map<Integer, Predicate<GroupMessage.Write>> deafFor = new TreeMap<>();
    /** What a migration answers instead of 0; the VM stays where it is then. */
    int migration;
    /** What an agent prints when it fails. */
    String complaint = "";
    /** Whether the second locks of VMs are never in anybody's way. */
    boolean arrivalsAreForgotten;
    /** What happens while a VM is on its way. */
    Runnable underWay = () -> { };
    /** What happens to its node as soon as a VM has gone, or has not; nobody has heard of it yet. */
    Consumer<Node> sent = _ -> { };

    public World(RandomGenerator chance, int size, Supplier<ServiceConfiguration> configurations) {
        this.chance = chance;
        this.configurations = configurations;
        inForce = configurations.get();
        versions.put(inForce.version(), configurations);
        time = new VirtualTime(chance);
        story = time.story();
        membership = new SimulatedMembership(this, time);
        locks = new LockService(this, time);
        agents = new SimulatedAgents(this, time, chance);
        databases = new SimulatedDatabases(this, time);
        for (int id = 1; id <= size; id++) {
            nodes.put(id, new Node(id, this, time));
        }
        nodes.values().forEach(Node::boot);
    }

    List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    public Node node(int id) {
        return nodes.get(id);
    }

    public Moment now() {
        return time.now();
    }

    void at(Duration later, Runnable action) {
        time.at(later, action);
    }

    public void runUntil(Moment end) {
        time.runUntil(end);
    }

    // What befalls it.

    public void crash(Node node) {
        node.crash();
    }

    void cutOff(Node node) {
        node.cutOff();
    }

    /** The word that it is off may come before it is back, or never. */
    void powerCycle(Node node) {
        node.powerCycle(chance.nextBoolean() || fencingIsAlwaysTold);
    }

    public void crashManager(Node node) {
        node.crashManager();
    }

    public void startManager(Node node) {
        node.startManager();
    }

    /** Somebody on a node asks for something. */
    public long ask(Node node, RgRequest request) {
        long client = ++clients;
        node.tell(new ServicesEvent.Asked(client, request));
        return client;
    }

    long order(Node node, ServiceOrder order) {
        long client = ++clients;
        node.tell(new ServicesEvent.Ordered(client, order));
        return client;
    }

    ServiceFacts facts(Node node) {
        return factsByClient.get(askForFacts(node));
    }

    long askForFacts(Node node) {
        long client = ++clients;
        node.tell(new ServicesEvent.FactsAsked(client));
        return client;
    }

    /** The administrator has seen to it that nothing is left of a service. */
    void cleanUp(ServiceName service) {
        nodes.values().forEach(n -> n.running.remove(service));
    }

    /** Another configuration is in force; managers hear of it at different moments. */
    void configure(Supplier<ServiceConfiguration> next) {
        configurations = next;
        inForce = next.get();
        versions.put(inForce.version(), next);
        nodes.values().forEach(node -> node.at(time.soon(200), () ->
                node.tell(new ServicesEvent.Configured(configuration()))));
    }

    /** What is in force. */
    ServiceConfiguration configuration() {
        return configurations.get();
    }

    boolean isInstance(ServiceName service) {
        return inForce.replicated().isInstance(service);
    }

    /** What was in force then; what is now, if there never was such a version. */
    ServiceConfiguration configuration(int version) {
        return versions.getOrDefault(version, configurations).get();
    }

    int holder(ServiceName service) {
        return locks.holder(service);
    }

    SortedSet<Integer> expecting(ServiceName vm) {
        return locks.expecting(vm);
    }

    // What managers want done.

    void carryOut(Node node, ServicesEffect effect) {
        switch (effect) {
            case ServicesEffect.JoinGroup _ -> node.at(time.soon(3), () -> membership.join(node));
            case ServicesEffect.LeaveGroup _ -> node.leaveGroup();
            case ServicesEffect.Tell(long epoch, var message)
                    when now().isBefore(heldUntil.getOrDefault(node.id, now())) ->
                    node.at(heldUntil.get(node.id), () -> send(node, epoch, message));
            case ServicesEffect.Tell(long epoch, var message) -> send(node, epoch, message);
            case ServicesEffect.KillNode(var name, _) -> {
                hear(node, effect.line());
                nodes.values().stream().filter(other -> name.equals("n" + other.id)).forEach(Node::crash);
            }
            case ServicesEffect.TakeLock(var service, long number) -> locks.take(node, service, number);
            case ServicesEffect.DropLock(var service, _) -> locks.drop(node, service);
            case ServicesEffect.TakePart taken -> locks.parts().take(node, taken);
            case ServicesEffect.SharePart(var part) -> locks.parts().share(node, part);
            case ServicesEffect.DropPart(var part, _) -> locks.parts().drop(node, part);
            case ServicesEffect.TakeArrival(var vm, long number) -> locks.takeArrival(node, vm, number);
            case ServicesEffect.DropArrival(var vm, _) -> locks.dropArrival(node, vm);
            case ServicesEffect.TryArrival(var vm, long number) -> locks.tryArrival(node, vm, number);
            case ServicesEffect.WatchHealth order -> health.watch(node, order);
            case ServicesEffect.UnwatchHealth(var path) -> health.unwatch(node, path);
            case ServicesEffect.RunTheAgent run when run.agent().isHealthCheck() -> health.call(node, run);
            case ServicesEffect.RunTheAgent run when run.agent().type().endsWith("db") -> databases.run(node, run);
            case ServicesEffect.RunTheAgent run -> agents.run(node, run);
            case ServicesEffect.EndTheAgent(var service) -> {
                agents.cancel(node, service);
                databases.cancel(node, service);
            }
            case ServicesEffect.Remember(var running, int version, var kept) -> {
                node.rememberedKept = kept;
                node.remembered = running;
                node.rememberedVersion = version;
            }
            case ServicesEffect.TestReadiness _ -> {
                var found = new TreeMap<>(node.lacks);
                node.tests++;
                node.at(node.testTime, () -> node.tell(new ServicesEvent.ReadinessTested(found)));
            }
            case ServicesEffect.ListDisks _ -> { /* the simulated tests of readiness are told their results */ }
            case ServicesEffect.CleanedUp() -> node.cleaned = true;
            case ServicesEffect.Answer(long client, var reply) ->
                    answers.put(client, wording.all(RgReply.class, reply));
            case ServicesEffect.StoreAttributes(var copy) -> node.at(node.diskDelay, () -> {
                node.attributes = copy;
                node.tell(new ServicesEvent.AttributesWritten(copy));
            });
            case ServicesEffect.RecordKeepers(long epoch, var keepers) ->
                    node.at(time.soon(3), () -> membership.record(epoch, keepers));
            case ServicesEffect.AnswerFacts answer ->
                    factsByClient.put(answer.client(), wording.all(ServiceFacts.class, answer.facts()));
            case ServicesEffect.AnswerResources answer -> resources = answer.all();
            case ServicesEffect.AnswerAgent answer -> databases.answered(answer);
            case ServicesEffect.WakeAt(var when, var event) -> node.at(when, () -> node.tell(event));
            case ServicesEffect.Say say -> {
                hear(node, say.line());
                if (!say.known().isEmpty()) {
                    known.accept(node.id, say.known());
                }
            }
            case ServicesEffect.Notify notice -> notices.add(notice.variables().get("event_text"));
            case ServicesEffect.RecordEvent(var event) -> recorded.accept(node.id, event);
            case ServicesEffect.Publish _, ServicesEffect.WriteDump _ -> { /* nobody has subscribed */ }
            case ServicesEffect.RunScript(long number, _, _, _) -> agents.runScript(node, number);
            case ServicesEffect.TellScript(long number, _) -> agents.runScript(node, number);
            case ServicesEffect.EndScript _ -> { /* it says nothing more that is heard */ }
            case ServicesEffect.Reboot reboot -> {
                hear(node, reboot.line());
                node.crash();
            }
            case ServicesEffect.End end -> {
                hear(node, end.line());
                locks.hearTheLastOf(node);
                node.endManager();
            }
        }
    }

    private void hear(Node node, String line) {
        time.say("[" + node.id + "] " + line);
        // The administrator is told, and sees to it before anything else can happen to the service.
        if (line.contains("is disabled though")) {
            inForce.services().stream().filter(s -> line.contains(s + " ")).forEach(this::cleanUp);
        }
        node.wantsReboot |= line.endsWith("reboot this node to release its lock");
    }

    /** All members get the messages of an epoch in the order in which they were sent; who is not there yet, then. */
    private void send(Node from, long epoch, GroupMessage message) {
        if (from.epoch.number() != epoch || from.cutOff) {
            return;
        }
        var told = new ServicesEvent.Told(epoch, from.id, message);
        for (Node to : membership.members()) {
            if (message instanceof GroupMessage.Write write && deafFor.getOrDefault(to.id, _ -> false).test(write)) {
                continue;
            }
            to.lastMessage = time.afterTheLast(to.lastMessage);
            to.at(to.lastMessage, () -> {
                if (to.epoch.number() < epoch) {
                    to.heldBack.add(told);
                } else if (to.epoch.number() == epoch && to.joining != 0) {
                    to.deliver(told);
                }
            });
        }
    }
}
