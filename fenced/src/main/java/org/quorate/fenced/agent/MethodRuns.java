package org.quorate.fenced.agent;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.event.ClusterEvent;
import org.quorate.fenced.alive.RunningVictims;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.RunMethod;
import org.quorate.fenced.core.state.FenceEffect.Weight;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceEvent.MethodEnded;
import org.quorate.fenced.core.state.FenceEvent.PowerTold;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.DeviceResult;
import org.quorate.fencing.Disproof;
import org.quorate.fencing.HoldOff;
import org.quorate.fencing.MethodRun;
import org.quorate.fencing.StatusCheck;
import org.quorate.proof.ProofFiles;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs methods against victims, each in a virtual thread of its own; all end with {@link #close}. */
public final class MethodRuns implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(MethodRuns.class);
    /** How long after the end of fenced a device may say that a reboot has cut the power. */
    private static final Duration POWER_GONE = Duration.ofSeconds(5);
    /** How long after it such a reboot may end. */
    private static final Duration REBOOT_OVER = Duration.ofSeconds(10);
    /** How long after it stopped runs may find out what they have switched off. A rejoin waits little longer. */
    private static final Duration LAST_QUERIES = Duration.ofSeconds(14);

    private final AgentCatalogue catalogue;
    private final KnownNodes nodes;
    private final PlugHandover handover;
    private final ProofFiles proofs;
    private final Consumer<ClusterEvent> record;
    private final Map<Long, MethodRun> running = new ConcurrentHashMap<>();
    private final Map<AskPower, StatusCheck> asking = new ConcurrentHashMap<>();
    /** For each victim, the plugs that a failed attempt has switched off. The next attempt may switch them on. */
    private final Map<NodeName, Set<FenceDevice>> switchedOff = new ConcurrentHashMap<>();
    /** For each node, the plugs that are held off until a takeover ends. */
    private final Map<NodeName, Set<FenceDevice>> held = new ConcurrentHashMap<>();
    /** For each node, the last thread that switched it. An "on" must not overtake a later "off". */
    private final Map<NodeName, Thread> switching = new ConcurrentHashMap<>();
    /** For each victim, the run that began last, until it has ended or the victim has rejoined. */
    private final Map<NodeName, MethodRun> againstVictim = new ConcurrentHashMap<>();
    /** The fingerprint with which each method of each victim ran last. */
    private final Map<Slot, String> ranAs = new HashMap<>();
    private final PendingOrders pending = new PendingOrders();
    private final RunningVictims victims;

    private record Slot(NodeName victim, int level) {}

    /** Runs nothing yet; {@code nodes} says how at the moment of each attempt. */
    public MethodRuns(AgentCatalogue catalogue, KnownNodes nodes, PlugHandover handover, ProofFiles proofs,
            RunningVictims victims, Consumer<ClusterEvent> record) {
        this.victims = victims;
        this.record = record;
        this.proofs = proofs;
        this.catalogue = catalogue;
        this.nodes = nodes;
        this.handover = handover;
    }

    /**
     * Starts a method; {@code then} is told its end and its time by another thread.
     *
     * @param tested    the answers of the victim's latest routine test
     * @param disproved the fingerprints of the methods that the victim has outlived, which fail without running
     */
    public void start(RunMethod what, List<StatusCheck.Answer> tested, List<String> disproved,
            Consumer<FenceEvent> then) {
        var methods = nodes.methods(what.victim().name());
        var method = methods.stream().skip(what.level() - 1L).findFirst();
        if (method.isEmpty()) {
            then.accept(new MethodEnded(what.attempt(), false, "cluster.conf does not have it any more"));
            return;
        }
        // Each further round would hit the wrong machine again, and be believed once the victim's cmand has exited.
        if (disproved.contains(method.get().fingerprint())) {
            then.accept(new MethodEnded(what.attempt(), false, "not run again: " + Disproof.earlier(
                    what.victim().name(), method.get().devices(), nodes.unfence(what.victim().name()))));
            return;
        }
        boolean told = tell(what, method.get());
        var run = new MethodRun(catalogue, what.victim().name(), method.get().devices(),
                        result -> log(what, result, told))
                .witnessedBy(() -> victims.answersFor(what.victim(), Disproof.AFTER_SUCCESS),
                        nodes.unfence(what.victim().name()))
                .among(methods).at(Paces.of(methods, what.level(), what.round(), tested));
        if (what.ifOff()) {
            run.onlyIfOff();
        }
        // In a larger cluster, a node may be kept off on purpose after an override, and no single one is vital.
        if (nodes.arePair()) {
            run.revivingOutlets();
        }
        var ordered = pending.plugsOf(what.victim(), Clock.MONOTONIC.now());
        run.reviving(ordered);
        // An earlier order may still be at work, and would make the device seem fast.
        boolean timed = what.round() == 1 && ordered.isEmpty();
        againstVictim.put(what.victim(), run);
        var plugs = plugs(what);
        plugs.addAll(handover.take(what.victim(), method.get()));
        var earlier = Optional.ofNullable(switching.get(what.victim()));
        running.put(what.attempt(), run);
        var thread = Thread.ofVirtual().name("fence-" + what.victim() + "-" + what.level()).start(() -> {
            try {
                await(earlier);
                endQueries(what.victim());
                var outcome = fence(run, what, plugs);
                // Before the end is known: the victim may rejoin at once, and this order is not pending then.
                againstVictim.remove(what.victim(), run);
                if (outcome.success()) {
                    pending.forget(what.victim());
                } else if (run.isDisproved()) {
                    then.accept(new FenceEvent.MethodDisproved(what.victim(), method.get().fingerprint()));
                }
                outcome.warning().ifPresent(warning -> LOG.warn("{} {}", what.victim(), warning));
                then.accept(new MethodEnded(what.attempt(), outcome.success(), outcome.line()));
                if (outcome.success() || told) {
                    record.accept(run.event(what.level(), method.get().name(), outcome, false));
                }
                if (outcome.success() && !outcome.leftOff()) {
                    run.took(false).filter(_ -> timed).ifPresent(took -> then.accept(new FenceEvent.MethodTimed(
                            new MethodTime(what.victim().name(), method.get().fingerprint(), took.toMillis()))));
                    noteProof(what, method.get());
                }
            } catch (InterruptedException never) {
                Thread.currentThread().interrupt();
                then.accept(new MethodEnded(what.attempt(), false, "interrupted"));
            } finally {
                running.remove(what.attempt());
            }
        });
        switching.put(what.victim(), thread);
    }

    /** A slow query would still hold the only login of the device, and its answer is of no use any more. */
    private void endQueries(NodeName victim) {
        asking.entrySet().stream().filter(one -> one.getKey().victim().equals(victim))
                .forEach(one -> one.getValue().stop());
    }

    /** In a thread of its own, since the next switching of the node must not wait for a disk. */
    private void noteProof(RunMethod what, FenceMethod method) {
        Thread.ofPlatform().daemon().name("proof").start(() -> {
            try {
                proofs.noteMethod(what.victim().name(), what.level(), method);
            } catch (IOException failed) {
                LOG.info("cannot note that method {} has fenced {}: {}", what.level(), what.victim(),
                        failed.toString());
            }
        });
    }

    private Set<FenceDevice> plugs(RunMethod what) {
        if (what.holdOff() == HoldOff.NO) {
            return switchedOff.computeIfAbsent(what.victim(), _ -> ConcurrentHashMap.newKeySet());
        }
        return held.computeIfAbsent(what.victim(),
                victim -> Optional.ofNullable(switchedOff.remove(victim)).orElseGet(ConcurrentHashMap::newKeySet));
    }

    private MethodRun.Outcome fence(MethodRun run, RunMethod what, Set<FenceDevice> plugs) throws InterruptedException {
        var undeclared = run.whyLeftRunning(nodes.unfence(what.victim().name()));
        if (undeclared.isPresent()) {
            return new MethodRun.Outcome(false, false, undeclared.get());
        }
        if (what.holdOff() == HoldOff.NO) {
            var outcome = run.fence(plugs);
            if (outcome.success()) {
                plugs.clear();
            }
            return outcome;
        }
        var unfit = what.holdOff() == HoldOff.REQUIRED ? run.whyNotHeldOff() : Optional.<String>empty();
        return unfit.isEmpty() ? run.holdOff(plugs) : new MethodRun.Outcome(false, false, unfit.get()
                + ", but the node must stay off; switch it off, then run: fence_ack_manual " + what.victim());
    }

    /** Switches on the plugs of a node that are held off. */
    public void switchOn(NodeName node) {
        var plugs = held.remove(node);
        if (plugs == null) {
            return;
        }
        var earlier = Optional.ofNullable(switching.get(node));
        switching.put(node, Thread.ofVirtual().name("switch-on-" + node).start(() -> {
            try {
                await(earlier);
                new MethodRun(catalogue, node.name(), List.copyOf(plugs), _ -> { }).switchOn();
            } catch (InterruptedException never) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Forgets the plugs of these nodes that are held off, so that nothing switches them on. */
    public void leaveOff(List<NodeName> names) {
        names.forEach(held::remove);
    }

    private static void await(Optional<Thread> thread) throws InterruptedException {
        if (thread.isPresent()) {
            thread.get().join();
        }
    }

    /** What was switched off for one failure says nothing about the next. An order that is under way does. */
    public void install(Epoch epoch) {
        for (var member : epoch.names()) {
            Optional.ofNullable(againstVictim.remove(member))
                    .ifPresent(run -> pending.abandon(member, run.ordered(), Clock.MONOTONIC.now()));
        }
        var names = epoch.victims().stream().map(Victim::name).toList();
        switchedOff.keySet().retainAll(names);
        epoch.names().forEach(held::remove);
        handover.forget(epoch.names());
    }

    /** Asks a node's first method whether it is off; {@code then} is told by another thread. */
    public void ask(AskPower what, Consumer<PowerTold> then) {
        var check = new StatusCheck(catalogue, what.victim().name());
        asking.put(what, check);
        Thread.ofVirtual().name("ask-power-" + what.victim()).start(() -> {
            var power = Power.UNKNOWN;
            try {
                power = power(check, what);
            } catch (InterruptedException never) {
                Thread.currentThread().interrupt();
            } finally {
                asking.remove(what);
                then.accept(new PowerTold(what.attempt(), power));
            }
        });
    }

    /** Only the first method counts: a backup may say "off" of a running node, and is harmless until its turn. */
    private Power power(StatusCheck check, AskPower what) throws InterruptedException {
        var methods = nodes.methods(what.victim().name());
        var answers = methods.isEmpty() ? List.<StatusCheck.Answer>of() : check.ask(methods.getFirst());
        answers.stream().filter(answer -> !answer.isKnown()).forEach(answer ->
                LOG.info("cannot get the power status of {} from its fence device: {}", what.victim(), answer.why()));
        return powerOf(answers);
    }

    /** What the devices of one method say together. */
    static Power powerOf(List<StatusCheck.Answer> answers) {
        return switch (StatusCheck.together(answers)) {
            case ON -> Power.ON;
            case OFF -> Power.OFF;
            case UNKNOWN, UNASKED -> Power.UNKNOWN;
        };
    }

    /** Whether a run is in the log and the record. Most later rounds are not, unless the method has changed. */
    private boolean tell(RunMethod what, FenceMethod method) {
        String before = ranAs.put(new Slot(what.victim(), what.level()), method.fingerprint());
        if (what.weight() != Weight.DEBUG) {
            return true;
        }
        boolean changed = !method.fingerprint().equals(before);
        if (changed) {
            LOG.info("{}", what.line());
        }
        return changed;
    }

    private static void log(RunMethod what, DeviceResult result, boolean told) {
        LOG.atLevel(told ? Level.INFO : Level.DEBUG)
                .log("{}", result.line("fence", what.victim().name(), what.level() - 1));
    }

    /** Ends an attempt with its agent, at once. */
    public void stop(long attempt) {
        var run = running.get(attempt);
        if (run != null) {
            // Killing waits for a program that kills; whoever tells us to must not.
            Thread.ofVirtual().name("stop-fencing").start(run::stop);
        }
    }

    @Override
    public void close() {
        long began = System.nanoTime();
        asking.values().forEach(StatusCheck::stop);
        var ending = running.values().stream().map(run -> Thread.ofVirtual().name("end-fencing").start(() -> end(run)))
                .toList();
        join(switching.values(), began, REBOOT_OVER);
        running.values().forEach(MethodRun::stop);
        join(switching.values(), began, LAST_QUERIES);
        ending.forEach(Thread::interrupt);
        join(ending, began, LAST_QUERIES);
        handover.leave(switchedOff);
    }

    /** Among more nodes, others may be holding the victim off by now. */
    private void end(MethodRun run) {
        try {
            run.stopUnlessOff(nodes.arePair() ? POWER_GONE : Duration.ZERO);
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    private static void join(Collection<Thread> threads, long beganNanos, Duration limit) {
        try {
            for (var thread : threads) {
                thread.join(limit.minusNanos(System.nanoTime() - beganNanos));
            }
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }
}
