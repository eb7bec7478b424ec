package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.config.KernelLocking;
import org.quorate.dlm.core.LockDaemon;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.kernel.KernelEvent;
import org.quorate.dlm.kernel.KernelMessage;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.kernel.Kernels.ControllerDefect;
import org.quorate.simulation.world.LocalConnection;
import org.quorate.simulation.world.SimulatedProcess;

/** dlmd: the lock daemon core with simulated connections to clients and other nodes. */
final class Dlmd {
    private static final String PROGRAM = "dlmd";
    private static final String GROUP = "dlm";
    private static final Duration SOONEST_UNUSED = Duration.ofMillis(100);
    private static final Duration RETRANSMISSION = Duration.ofMillis(200);

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final LockDaemon core;
    private final CmanLink cman;
    private final Optional<KernelShell> kernel;
    private final SortedMap<Long, Client> clients = new TreeMap<>();
    private final SortedMap<NodeId, ArrayDeque<PeerEnvelope>> outgoing = new TreeMap<>();
    /** The peers to which the last attempt did not get through. */
    private final SortedSet<NodeId> blocked = new TreeSet<>();
    /** The messages of nodes that are no members. Their senders repeat them for as long as they live. */
    private final List<PeerEnvelope> refused = new ArrayList<>();
    private Epoch installed = Epoch.NONE;
    private long lastClient;
    private boolean holdsState;

    private static final class Client {
        private final Consumer<DlmEvent> events;
        private final SortedMap<Long, Consumer<DlmReply>> asked = new TreeMap<>();
        private LocalConnection connection;
        private long lastRequest;

        Client(Consumer<DlmEvent> events) {
            this.events = events;
        }
    }

    Dlmd(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        core = new LockDaemon(node.machine().id(), tuning(node));
        node.site().lockPeers().listen(node.machine().id(), process, this::receive);
        cman = node.cmand().orElseThrow().connectWatched(process, this::heard, () -> {
            node.say("dlmd", "lost cmand");
            process.end();
        }, core::waits);
        cman.tell(new CmanRequest.Subscribe(true));
        kernel = node.kernel().map(_ -> new KernelShell(node, process, cman, this::on));
        cman.tell(new CmanRequest.JoinGroup(GROUP, false));
        kernel.ifPresent(KernelShell::attach);
    }

    /** As in production, but with many small messages, and resources that are given up while they are still wanted. */
    private static Tuning tuning(SimulatedNode node) {
        var chance = node.site().chance();
        var usual = Tuning.of(node.site().config().totem().token());
        var keptUnused = chance.oneOf(List.of(SOONEST_UNUSED, usual.keptUnused()));
        return usual.scaledDown(chance.between(1, 3), keptUnused);
    }

    SimulatedProcess process() {
        return process;
    }

    /** Connects a program of this node; it asks with what is returned. */
    BiConsumer<DlmRequest, Consumer<DlmReply>> connect(SimulatedProcess program, Consumer<DlmEvent> events,
            Runnable lost) {
        long id = ++lastClient;
        var client = new Client(events);
        clients.put(id, client);
        client.connection = new LocalConnection(node.site().world(), node.site().chance(), program, process, lost,
                () -> {
                    clients.remove(id);
                    on(new LockEvent.ClientGone(id));
                });
        return (what, answer) -> {
            long request = ++client.lastRequest;
            client.asked.put(request, answer);
            client.connection.toServer(() -> on(new LockEvent.Asked(id, request, what)));
        };
    }

    private void heard(CmanEvent event) {
        switch (event) {
            case CmanEvent.EpochInstalled(var epoch) -> install(epoch);
            case CmanEvent.NodeFenced fenced -> on(new LockEvent.NodeFenced(fenced.node(), fenced.through()));
            case CmanEvent.ShutdownAsked(var attempt, _) ->
                    cman.tell(new CmanRequest.AnswerShutdown(attempt, !holdsState));
            case CmanEvent.Delivered(var group, var epoch, var from, var payload) when group.equals(GROUP) ->
                    on(new LockEvent.Told(epoch, from, (GroupMessage) node.site().unpack(payload)));
            case CmanEvent.Delivered(var group, var epoch, var from, var payload)
                    when group.equals(KernelLocking.GROUP) -> on(new LockEvent.Kernel(
                            new KernelEvent.Told(epoch, from, (KernelMessage) node.site().unpack(payload))));
            case CmanEvent.Delivered _, CmanEvent.ConfigurationActive _ -> { }
        }
    }

    /** As the real dlmd, it listens only to members. */
    private void receive(PeerEnvelope envelope) {
        if (installed.has(envelope.from())) {
            on(new LockEvent.Heard(envelope.from(), envelope.epoch(), envelope.message()));
        } else {
            refused.add(envelope);
        }
    }

    private void install(Epoch epoch) {
        installed = epoch;
        var repeated = refused.stream().filter(envelope -> envelope.sender().isAlive()).toList();
        refused.clear();
        // The core keeps them until it has the epoch.
        repeated.forEach(this::receive);
        on(new LockEvent.EpochInstalled(breaks(ControllerDefect.STARTS_BEFORE_FENCING) ? epoch.withVictims(List.of())
                : epoch));
        if (breaks(ControllerDefect.DORMANT_WITH_A_MOUNT) && holdsState) {
            cman.tell(new CmanRequest.HoldState(GROUP, true, !epoch.mayGrant()));
        }
    }

    private boolean breaks(ControllerDefect defect) {
        return node.site().kernels().filter(kernels -> kernels.has(defect)).isPresent();
    }

    private void on(LockEvent event) {
        if (!process.isAlive()) {
            return;
        }
        var effects = core.on(event, node.now());
        node.machine().runDirectory().put(Rejoin.LOCKSPACES, core.lockspacesInUse());
        process.each(effects, this::carryOut);
    }

    /** As TCP does: what does not pass is tried again, in its order. */
    private void flush(NodeId to) {
        var self = node.machine().id();
        var waiting = outgoing.get(to);
        boolean passes = node.site().world().firewall().passes(PROGRAM, self, to);
        if (!passes) {
            blocked.add(to);
        }
        if (!passes || blocked.remove(to)) {
            var changed = new LockEvent.LinkChanged(to, passes ? LinkState.CONNECTED : LinkState.NO_ANSWER);
            process.at(node.now(), () -> on(changed));
        }
        while (passes && !waiting.isEmpty()) {
            node.site().lockPeers().send(self, to, waiting.remove());
        }
        if (!waiting.isEmpty()) {
            process.at(node.now().plus(RETRANSMISSION), () -> flush(to));
        }
    }

    private void carryOut(LockEffect effect) {
        switch (effect) {
            case LockEffect.SendTo(var to, var epoch, var message) -> {
                outgoing.computeIfAbsent(to, _ -> new ArrayDeque<>())
                        .add(new PeerEnvelope(node.machine().id(), process, epoch, message));
                flush(to);
            }
            case LockEffect.Answer(var client, var request, var reply) -> {
                if (clients.containsKey(client)) {
                    var one = clients.get(client);
                    var answer = one.asked.remove(request);
                    one.connection.toClient(() -> answer.accept(reply));
                }
            }
            case LockEffect.Refuse refused -> node.say("dlmd", refused.line());
            case LockEffect.Tell(var client, var event) -> {
                if (clients.containsKey(client)) {
                    var one = clients.get(client);
                    one.connection.toClient(() -> one.events.accept(event));
                }
            }
            case LockEffect.HoldState(var number, var held, var dormant) -> {
                holdsState = held;
                cman.ask(new CmanRequest.HoldState(GROUP, held, dormant), _ -> on(new LockEvent.StateHeld(number)));
            }
            case LockEffect.WakeAt(var when, var then) -> process.at(when, () -> on(then));
            case LockEffect.Say(var epoch, var message) -> cman.tell(new CmanRequest.Send(
                    GROUP, epoch, 0, node.site().pack(message)));
            case LockEffect.Kill kill -> {
                node.say("dlmd", kill.line());
                assert !kill.why().startsWith("the disk") || node.site().nodes().stream()
                        .filter(other -> other.machine().name().equals(kill.node()))
                        .flatMap(one -> one.kernel().stream())
                        .allMatch(kernel -> kernel.disk().deservesBlame()) : "a healthy node is blamed: " + kill.why();
                cman.tell(new CmanRequest.Kill(kill.node().name(), kill.why()));
            }
            case LockEffect.HeldUp heldUp -> node.say("dlmd", heldUp.line());
            case LockEffect.Opened opened -> node.say("dlmd", opened.line());
            case LockEffect.DeadlockBroken broken -> node.say("dlmd", broken.line());
            case LockEffect.Freed freed -> node.say("dlmd", freed.line());
            case LockEffect.Kernel(var action) -> kernel.orElseThrow().carryOut(action);
        }
    }
}
