package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.quorate.config.KernelLocking;
import org.quorate.dlm.kernel.KernelEvent.RecoveryStage;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.time.Moment;
import org.quorate.time.Timeline;

/** The controllers of three nodes, whose messages and writes take no time. It notes each write as a line. */
final class Controllers {
    private static final int NODES = 3;

    private final Timeline time = new Timeline();
    private final SortedMap<Integer, Node> nodes = new TreeMap<>();
    private final ArrayDeque<Runnable> pending = new ArrayDeque<>();
    private final List<String> writes = new ArrayList<>();
    private long epochs;

    /** One node, with the answers of its dlmd and its kernel. */
    final class Node implements LockManager {
        final List<String> retained = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();
        final SortedSet<String> openInDlmd = new TreeSet<>();
        boolean cmandConfirms = true;
        boolean portOpen = true;
        RecoveryStage recovery = RecoveryStage.DONE;
        int kernelAwaits;
        List<String> admitted = List.of();
        boolean diskFails;
        int journals = 2;
        KernelStatus status;
        final KernelLockspaces controller;

        private final NodeId id;
        private final long incarnation = time.now().nanos() + epochs;
        private final SortedSet<NodeId> victims = new TreeSet<>();
        private Epoch epoch = Epoch.NONE;
        /** The lockspaces whose disks hang, with the reads that wait. */
        private final Map<String, List<KernelEffect>> hanging = new TreeMap<>();

        Node(int number) {
            id = new NodeId(number);
            controller = new KernelLockspaces(id, this);
        }

        @Override
        public SortedSet<NodeId> victims() {
            return victims;
        }

        @Override
        public boolean knowsLockspaces() {
            return true;
        }

        @Override
        public boolean hasLockspace(String name) {
            return openInDlmd.contains(name);
        }

        @Override
        public void retain(String name) {
            retained.add(name);
        }

        @Override
        public void release(String name) {
            retained.remove(name);
        }

        @Override
        public boolean isStateHeld() {
            return cmandConfirms && !retained.isEmpty();
        }

        void hangDisk(String lockspace) {
            hanging.put(lockspace, new ArrayList<>());
        }

        void mendDisk(String lockspace) {
            hanging.remove(lockspace).forEach(this::carryOut);
            settle();
        }

        private void step(Function<Moment, List<KernelEffect>> call) {
            pending.add(() -> call.apply(time.now()).forEach(this::carryOut));
        }

        private void tell(KernelEvent event) {
            step(now -> controller.on(event, now));
        }

        private void carryOut(KernelEffect effect) {
            switch (effect) {
                case KernelEffect.Say(long number, var message) -> epoch.groupMembers(KernelLocking.GROUP)
                        .forEach(to -> node(to.number()).tell(new KernelEvent.Told(number, id, message)));
                case KernelEffect.Confirm(var then) -> tell(then);
                case KernelEffect.ReadRecovery(var name, long start) ->
                    tell(new KernelEvent.RecoveryRead(name, start, recovery, kernelAwaits));
                case KernelEffect.TestPort(long number, var peer, _) ->
                    tell(new KernelEvent.PortTested(number, peer, node(peer.number()).portOpen));
                case KernelEffect.ReadDisk(var name, _) when hanging.containsKey(name) -> hanging.get(name).add(effect);
                case KernelEffect.ReadDisk(var name, long mount) ->
                    tell(new KernelEvent.DiskRead(name, mount, !diskFails, journals));
                case KernelEffect.RemoveNode(var node, _) -> note("expels " + node);
                case KernelEffect.FilterPort(var addresses) -> admitted = addresses;
                case KernelEffect.WakeAt(var when, var then) -> time.at(when, () -> {
                    tell(then);
                    settle();
                });
                case KernelEffect.SendRange(var to, var name, var message) ->
                    node(to.number()).tell(new KernelEvent.RangeHeard(id, name, message));
                case KernelEffect.Publish(var published) -> status = published;
                case KernelEffect.Log(boolean warning, var line) ->
                    warnings.addAll(warning ? List.of(line) : List.of());
                case KernelEffect.AddPeer(var node, _) -> note("adds " + node);
                case KernelEffect.RemovePeer(var node) -> note("removes " + node);
                case KernelEffect.Identify _ -> note("identifies");
                case KernelEffect.Stop _ -> note("stops");
                case KernelEffect.ResetConnections() -> note("resets");
                case KernelEffect.Start(_, var members, var dropped) ->
                    note("starts " + members + (dropped.isEmpty() ? "" : " without " + dropped));
                case KernelEffect.Forget _ -> note("forgets");
                case KernelEffect.Answer(_, var verdict) -> note("answers " + verdict);
                case KernelEffect.AnswerRange(var answer) -> note("answers the range with " + answer.result());
                case KernelEffect.Abort _ -> note("aborts");
            }
        }

        private void note(String line) {
            writes.add(id + " " + line);
        }
    }

    /** All three in a quorate epoch. */
    Controllers() {
        IntStream.rangeClosed(1, NODES).forEach(this::reboot);
        install(List.of(1, 2, 3), List.of());
    }

    Node node(int number) {
        return nodes.get(number);
    }

    void reboot(int number) {
        nodes.put(number, new Node(number));
    }

    /** Gives these members an epoch, which is quorate unless there is only one. */
    void install(List<Integer> members, List<Integer> victims) {
        var epoch = new Epoch(++epochs, members.stream().map(number -> new Member(new NodeId(number), nameOf(number),
                node(number).incarnation, 1, 1, new TreeMap<>(Map.of(KernelLocking.GROUP, 1L)),
                List.of("10.0.0." + number), 0)).toList(), members.size() > 1, 2, members.size(), List.of(), List.of(),
                victims.stream().map(number -> new Victim(new NodeId(number), nameOf(number), epochs)).toList());
        for (var node : members.stream().map(this::node).toList()) {
            node.epoch = epoch;
            node.victims.clear();
            epoch.victims().forEach(victim -> node.victims.add(victim.id()));
            node.step(now -> node.controller.install(epoch, now));
        }
        settle();
    }

    private static NodeName nameOf(int number) {
        return new NodeName("node" + number);
    }

    /** Tells these nodes that all victims are fenced. */
    void fenced(int... told) {
        IntStream.of(told).mapToObj(this::node).forEach(node -> {
            node.victims.clear();
            node.step(node.controller::review);
        });
        settle();
    }

    void tell(int number, KernelEvent event) {
        node(number).tell(event);
        settle();
    }

    void pass(int seconds) {
        time.runUntil(time.now().plus(Duration.ofSeconds(seconds)));
    }

    private void settle() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    /** The writes since the last call, in their order. */
    List<String> takeWrites() {
        var taken = List.copyOf(writes);
        writes.clear();
        return taken;
    }
}
