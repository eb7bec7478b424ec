package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The resource agents and event scripts of a world. What a start has begun runs, until a stop has ended. */
final class SimulatedAgents {
    /** The vm agent's word for a VM that did not get away. */
    private static final int STAYED = 150;

    private static final int NOT_RUNNING = 7;

    private final World world;
    private final VirtualTime time;
    private final RandomGenerator chance;
    private final List<Call> underWay = new ArrayList<>();
    private final List<Mount> mounts = new ArrayList<>();

    private record Mount(Node node, ServiceName service, String path, Identity disk) {}

    private record Call(Node node, long life, ServicesEffect.RunTheAgent run) {}

    SimulatedAgents(World world, VirtualTime time, RandomGenerator chance) {
        this.world = world;
        this.time = time;
        this.chance = chance;
    }

    void run(Node node, ServicesEffect.RunTheAgent run) {
        var service = run.service();
        (run.agent().isProbe() ? world.probes : world.calls).add(run);
        boolean installed = told(world.exitCodes, node, run).orElse(0) != AgentExit.NOT_INSTALLED;
        if (run.agent().operation().equals("start") && installed && !isOtherDisk(node, run)) {
            mustBeAlone(node, service);
            if (world.audited && !world.isInstance(service)) {
                mustBeAlone(node, run);
            }
            mustBeUnmounted(node, run);
            running(node, service).add(run.agent().node());
        }
        if (run.agent().operation().equals("migrate")) {
            time.at(Duration.ofMillis(1), world.underWay);
        }
        long life = node.life;
        long boots = node.boots;
        var call = new Call(node, life, run);
        underWay.add(call);
        var takes = time.soon(30).plus(told(world.durations, node, run).orElse(Duration.ZERO));
        var limit = run.agent().timeout();
        if (!limit.isZero() && limit.compareTo(takes) < 0) {
            node.at(limit, () -> kill(call, ServicesEvent.AgentEnded.Cause.TIMED_OUT));
        }
        time.at(takes, () -> {
            if (!underWay.removeIf(one -> one == call)) {
                return;
            }
            if (!node.up && !node.victim || node.life != life && node.manager.isPresent()) {
                return;
            }
            // An agent outlives its manager, until the next one kills it.
            boolean goesOn = node.life == life || node.up && node.boots == boots;
            int code = end(node, run, goesOn);
            if (node.life == life) {
                node.tell(new ServicesEvent.AgentEnded(service, run.agent().node(), code,
                        code == 0 ? "" : world.complaint, ServicesEvent.AgentEnded.Cause.EXITED,
                        new Identity(told(world.identities, node, run).orElse(""))));
            }
        });
    }

    /** Kills the running call of a service, if there is one. */
    void cancel(Node node, ServiceName service) {
        underWay.stream().filter(call -> call.node() == node && call.life() == node.life
                && call.run().service().equals(service)).findFirst()
                .ifPresent(call -> kill(call, ServicesEvent.AgentEnded.Cause.CANCELLED));
    }

    private void kill(Call call, ServicesEvent.AgentEnded.Cause cause) {
        if (underWay.removeIf(one -> one == call)) {
            call.node().at(Duration.ZERO, () -> call.node().tell(
                    ServicesEvent.AgentEnded.killed(call.run().service(), call.run().agent().node(), cause)));
        }
    }

    /** What the agent answers. */
    private int end(Node node, ServicesEffect.RunTheAgent run, boolean goesOn) {
        var service = Probes.serviceOf(run.service());
        var agent = run.agent();
        var told = told(world.exitCodes, node, run);
        if (told.isPresent()) {
            return told.get();
        }
        if (agent.operation().equals("start") && isOtherDisk(node, run)) {
            return 1;
        }
        double failures = agent.operation().equals("stop") ? world.stopFailures : world.agentFailures;
        boolean runs = node.running.containsKey(service) && node.running.get(service).contains(agent.node());
        boolean answers = chance.nextDouble() >= failures;
        boolean success = answers && (runs || !List.of("status", "monitor", "probe").contains(agent.operation()));
        int code = success ? 0 : answers ? NOT_RUNNING : 1;
        if (success && agent.operation().equals("stop") && goesOn) {
            stop(node, service, agent.node());
        }
        if (success && agent.operation().equals("migrate") && goesOn && runs) {
            var target = world.node(Integer.parseInt(agent.arguments().getFirst().substring(1)));
            code = migrate(node, target, service, agent.node());
        }
        if (agent.operation().equals("migrate")) {
            world.sent.accept(node);
        }
        return code;
    }

    /** The disk that a resource's name means on a node. */
    private Identity diskOf(Node node, ServicesEffect.RunTheAgent run) {
        String probe = "probe fs:" + run.agent().name();
        return new Identity(world.identities.getOrDefault(probe + " on " + node.id,
                world.identities.getOrDefault(probe, "")));
    }

    private boolean isOtherDisk(Node node, ServicesEffect.RunTheAgent run) {
        var stored = new Identity(run.agent().environment().getOrDefault("QUORATE_STORED_IDENTITY", ""));
        return diskOf(node, run).compare(stored) == Identity.Match.OTHER;
    }

    /** No disk is mounted twice, under whatever names. */
    private void mustBeUnmounted(Node node, ServicesEffect.RunTheAgent run) {
        var disk = diskOf(node, run);
        mounts.removeIf(mount -> !mount.node().running.getOrDefault(mount.service(), new TreeSet<>())
                .contains(mount.path()) || mount.node() == node && mount.path().equals(run.agent().node()));
        mounts.stream().filter(mount -> mount.disk().compare(disk) == Identity.Match.SAME).findFirst()
                .ifPresent(mount -> {
                    throw new AssertionError(run.agent().node() + " mounts the disk that " + mount.path()
                            + " has on node " + mount.node().id);
                });
        mounts.add(new Mount(node, run.service(), run.agent().node(), disk));
    }

    static <T> Optional<T> told(Map<String, T> table, Node node, ServicesEffect.RunTheAgent run) {
        String call = run.agent().operation() + " " + run.agent().type() + ":" + run.agent().name();
        return Optional.ofNullable(table.getOrDefault(call + " on " + node.id, table.get(call)));
    }

    private static void stop(Node node, ServiceName service, String resource) {
        var left = running(node, service);
        left.remove(resource);
        if (left.isEmpty()) {
            node.running.remove(service);
        }
    }

    private int migrate(Node source, Node target, ServiceName vm, String resource) {
        if (world.migration != 0) {
            return world.migration;
        }
        if (!target.up) {
            return STAYED;
        }
        source.running.remove(vm);
        running(target, vm).add(resource);
        return 0;
    }

    private static SortedSet<String> running(Node node, ServiceName service) {
        return node.running.computeIfAbsent(service, _ -> new TreeSet<>());
    }

    /** The promise. */
    private void mustBeAlone(Node node, ServiceName service) {
        for (Node other : world.nodes()) {
            if (other != node && other.running.containsKey(service)) {
                throw new AssertionError(service + " is started on node " + node.id + " while "
                        + other.running.get(service) + " runs on node " + other.id);
            }
        }
    }

    /** The same for what it is made of, whatever service it belongs to. */
    private void mustBeAlone(Node node, ServicesEffect.RunTheAgent run) {
        String resource = "/" + run.agent().type() + ":" + run.agent().name();
        for (Node other : world.nodes()) {
            boolean there = other != node && other.running.values().stream().flatMap(SortedSet::stream)
                    .anyMatch(path -> path.endsWith(resource));
            if (there) {
                throw new AssertionError(run.agent().node() + " is started on node " + node.id
                        + " while it runs on node " + other.id + ": " + other.running);
            }
        }
    }

    /** A script that asks, orders, hangs or ends, as chance will have it. */
    void runScript(Node node, long number) {
        ServicesEvent next = switch (world.scriptsAreIdle ? 4 : chance.nextInt(6)) {
            case 0 -> new ServicesEvent.ScriptSaid(number, "service_status service:a");
            case 1 -> new ServicesEvent.ScriptSaid(number, "service_start service:b 3,2,1");
            case 2 -> new ServicesEvent.ScriptSaid(number, "stop_processing");
            case 3 -> new ServicesEvent.ScriptEnded(number, 1);
            default -> new ServicesEvent.ScriptEnded(number, 0);
        };
        if (world.scriptsAreIdle || chance.nextInt(20) != 0) {
            node.at(time.soon(50), () -> node.tell(next));
        }
    }
}
