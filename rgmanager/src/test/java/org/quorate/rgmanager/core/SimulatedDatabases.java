package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/**
 * The agent of a replicated database, type {@code db} or {@code quietdb}. It asserts what agents rely on, whenever it
 * is called.
 */
final class SimulatedDatabases {
    private static final String META = "OCF_RESKEY_CRM_meta_";

    /** Such as {@code n2 pre promote} or {@code n2 promote}, in the order in which the calls began; no checks. */
    final List<String> calls = new ArrayList<>();
    /** The same with the checks, as {@code n2 status}. */
    final List<String> callsAndChecks = new ArrayList<>();
    /** The variables of the latest of each of the calls. */
    final Map<String, Map<String, String>> variables = new TreeMap<>();
    /** When it began. */
    final Map<String, Moment> began = new TreeMap<>();
    /** The score that each node's agent sets in its checks; 10 unless given. An empty one is deleted. */
    final Map<Integer, String> scores = new TreeMap<>();
    /** The note that a node's agent sets before its score; none unless given. */
    final Map<Integer, String> notes = new TreeMap<>();
    /** Whether a demotion stops the database, as pgsql's does. */
    boolean demoteStops;

    private final World world;
    private final VirtualTime time;
    private final Map<Long, Consumer<ServicesEffect.AnswerAgent>> asking = new TreeMap<>();
    private final Map<Integer, Call> underWay = new TreeMap<>();
    private long clients;

    private record Call(long life, ServicesEffect.RunTheAgent run) {}

    SimulatedDatabases(World world, VirtualTime time) {
        this.world = world;
        this.time = time;
    }

    void run(Node node, ServicesEffect.RunTheAgent run) {
        var earlier = underWay.get(node.id);
        assertThat(earlier == null || earlier.life() != node.life).as("%s overlaps %s", run, earlier).isTrue();
        var call = new Call(node.life, run);
        underWay.put(node.id, call);
        var agent = run.agent();
        var environment = agent.environment();
        if (!agent.operation().equals("status")) {
            calls.add("n" + node.id + " " + (agent.operation().equals("notify") ? environment.get(META + "notify_type")
                    + " " + environment.get(META + "notify_operation") : agent.operation()));
            variables.put(calls.getLast(), environment);
            began.put(calls.getLast(), time.now());
        }
        callsAndChecks.add(agent.operation().equals("status") ? "n" + node.id + " status" : calls.getLast());
        if (agent.operation().equals("promote")) {
            assertThat(promoted()).as("promoted beside n%d", node.id).isSubsetOf(node.id);
            state(node).add("promoted");
        }
        node.at(time.soon(30).plus(SimulatedAgents.told(world.durations, node, run).orElse(Duration.ZERO)), () -> {
            if (underWay.get(node.id) == call) {
                carryOut(node, call);
            }
        });
    }

    private void carryOut(Node node, Call call) {
        var agent = call.run().agent();
        int code = SimulatedAgents.told(world.exitCodes, node, call.run())
                .orElseGet(() -> operate(state(node), agent.operation()));
        Runnable end = () -> {
            if (underWay.remove(node.id, call)) {
                node.tell(new ServicesEvent.AgentEnded(call.run().service(), agent.node(), code));
            }
        };
        if (agent.operation().equals("status") || agent.operation().equals("stop")) {
            var score = Optional.of(scores.getOrDefault(node.id, "10"))
                    .filter(text -> !text.isEmpty() && state(node).contains("runs"));
            if (notes.containsKey(node.id)) {
                write(node, NodeAttribute.of(node.id, "note-" + agent.name(), false, Optional.of(notes.get(node.id))),
                        _ -> { });
            }
            write(node, NodeAttribute.of(node.id, "master-" + agent.name(), false, score), _ -> end.run());
        } else {
            end.run();
        }
    }

    private int operate(Set<String> state, String operation) {
        boolean runs = state.contains("runs");
        switch (operation) {
            case "start" -> state.add("runs");
            case "stop" -> state.clear();
            case "demote" -> state.removeIf(fact -> demoteStops || fact.equals("promoted"));
            default -> { }
        }
        return switch (operation) {
            case "status" -> !runs ? AgentExit.NOT_RUNNING : state.contains("promoted") ? AgentExit.PROMOTED : 0;
            case "promote", "demote" -> runs ? 0 : AgentExit.NOT_RUNNING;
            default -> 0;
        };
    }

    /** An agent on a node writes an attribute. */
    void write(Node node, NodeAttribute attribute, Consumer<ServicesEffect.AnswerAgent> then) {
        long life = node.life;
        asking.put(++clients, answer -> time.at(Duration.ZERO, () -> {
            if (node.life == life) {
                then.accept(answer);
            }
        }));
        node.tell(new ServicesEvent.AgentAsked(clients, Optional.of(attribute)));
    }

    void answered(ServicesEffect.AnswerAgent answer) {
        asking.remove(answer.client()).accept(answer);
    }

    void cancel(Node node, ServiceName caller) {
        var call = underWay.get(node.id);
        if (call != null && call.life() == node.life && call.run().service().equals(caller)) {
            underWay.remove(node.id);
            node.at(Duration.ZERO, () -> node.tell(ServicesEvent.AgentEnded.killed(caller, call.run().agent().node(),
                    ServicesEvent.AgentEnded.Cause.CANCELLED)));
        }
    }

    /** Has "runs" and "promoted", as far as they are so. It ends with the node's power. */
    Set<String> state(Node node) {
        return node.running.computeIfAbsent(new ServiceName("db:" + node.id), _ -> new TreeSet<>());
    }

    /** The nodes on which it is promoted. */
    List<Integer> promoted() {
        return world.nodes().stream().filter(node -> state(node).contains("promoted")).map(node -> node.id).toList();
    }

    /** The nodes on which it runs. */
    List<Integer> running() {
        return world.nodes().stream().filter(node -> state(node).contains("runs")).map(node -> node.id).toList();
    }
}
