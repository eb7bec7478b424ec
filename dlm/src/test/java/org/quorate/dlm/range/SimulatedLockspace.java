package org.quorate.dlm.range;

import static org.quorate.dlm.range.SimulatedKernel.BYTES;
import static org.quorate.dlm.range.SimulatedKernel.EXCLUSIVE;
import static org.quorate.dlm.range.SimulatedKernel.FILES;
import static org.quorate.dlm.range.SimulatedKernel.FREE;
import static org.quorate.dlm.range.SimulatedKernel.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.dlm.range.RangeEffect.Answer;
import org.quorate.dlm.range.RangeEffect.Send;
import org.quorate.protocol.cman.NodeId;

/** A lockspace on up to four nodes, with all the delays, losses and changes that {@link RangeLocks} must survive. */
final class SimulatedLockspace {
    private static final int NODES = 4;

    private final Random random;
    private final int limit;
    /** One step in so many changes the members or the term. */
    private final int calm;
    private final SortedMap<NodeId, Mount> mounts = new TreeMap<>();
    /** Mounts that were dropped against the rules, and whose processes still use their locks. */
    private final List<Mount> unfenced = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final List<Object> trace = new ArrayList<>();
    private RangeRequest lastAnswer;
    private int grants;

    private record Change(Term term, List<Mount> members, List<Mount> begun) {}

    /** One direction between two nodes. It outlasts their mounts, and loses everything of the terms that are cut. */
    private record Link(NodeId from, NodeId to, Deque<RangeMessage> messages, List<Term> cut) {}

    private record Event(NodeId node, String verb, Object subject) {
        @Override
        public String toString() {
            return "node " + node + " " + verb + " " + subject;
        }
    }

    private final class Mount {
        private final NodeId node;
        private final RangeLocks locks;
        private final SimulatedKernel kernel = new SimulatedKernel(random, this::asked);
        /** The index of the last change that this mount has run, or of the one before its first. */
        private int last = changes.size() - 1;
        private boolean running;

        private Mount(NodeId node) {
            this.node = node;
            locks = new RangeLocks(node, limit);
        }

        private void asked(RangeRequest request) {
            trace.add(new Event(node, "asks", request));
            carryOut(this, locks.asked(request));
        }
    }

    SimulatedLockspace(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L);
        limit = random.nextInt(4) == 0 ? 6 : RangeLocks.LIMIT;
        calm = 30 << random.nextInt(5);
        for (int from = 1; from <= NODES; from++) {
            for (int to = 1; to <= NODES; to++) {
                links.add(new Link(new NodeId(from), new NodeId(to), new ArrayDeque<>(), new ArrayList<>()));
            }
            mounts.put(new NodeId(from), new Mount(new NodeId(from)));
        }
        change();
    }

    int grants() {
        return grants;
    }

    List<String> lastEvents(int count) {
        return trace.stream().skip(Math.max(0, trace.size() - count)).map(Object::toString).toList();
    }

    void step() {
        var mount = anyOf(List.copyOf(mounts.values()));
        int kind = random.nextInt(100);
        if (random.nextInt(calm) == 0) {
            disturb(mount);
        } else if (kind < 25) {
            mount.kernel.step();
        } else if (kind < 85) {
            deliverOne();
        } else if (mount.last < changes.size() - 1) {
            catchUp(mount, kind);
        }
    }

    /** Breaks the caller's rule that only a fenced or unmounted member is dropped. */
    void dropWithoutFencing() {
        if (mounts.size() > 1) {
            unfenced.add(mounts.remove(mounts.lastKey()));
            change();
        }
    }

    /** Ends the faults, and checks that nothing hangs, and that no range is forgotten or left over. */
    void settle() {
        mounts.values().stream().filter(mount -> mount.last < changes.size() - 1)
                .forEach(mount -> run(mount, changes.size() - 1));
        do {
            deliverAll();
        } while (mounts.values().stream().filter(mount -> mount.kernel.finishKills()).count() > 0);
        checkAtRest();
        while (mounts.values().stream().anyMatch(mount -> !mount.kernel.open().isEmpty())) {
            mounts.values().forEach(mount -> mount.kernel.closeAll());
            deliverAll();
            checkAtRest();
        }
    }

    private void disturb(Mount mount) {
        var node = new NodeId(1 + random.nextInt(NODES));
        int kind = random.nextInt(8);
        if (kind < 3 && !mounts.containsKey(node)) {
            mounts.put(node, new Mount(node));
        } else if (kind == 3) {
            unmount(mount);
            mounts.put(mount.node, new Mount(mount.node));
        } else if (kind == 4 && mounts.size() > 2) {
            trace.add(new Event(mount.node, "is", "fenced"));
            mounts.remove(mount.node);
        } else if (kind == 5 && mounts.size() > 1) {
            unmount(mount);
        }
        change();
    }

    private void unmount(Mount mount) {
        trace.add(new Event(mount.node, "is", "unmounted"));
        mounts.remove(mount.node);
        mount.running = false;
        carryOut(mount, mount.locks.leave());
        check(mount.kernel.open().isEmpty(), "an unmount has left requests", mount.kernel.open());
    }

    private void change() {
        var before = changes.isEmpty() ? new Term(0, 0) : changes.getLast().term();
        var term = random.nextBoolean() ? new Term(before.epoch() + 1, 0)
                : new Term(before.epoch(), before.change() + 1);
        changes.add(new Change(term, List.copyOf(mounts.values()), new ArrayList<>()));
    }

    /** A mount that is behind stops, or runs any later term, with or without a stop before. */
    private void catchUp(Mount mount, int kind) {
        if (kind < 90) {
            trace.add(new Event(mount.node, "is", "stopped"));
            mount.locks.stop();
            mount.running = false;
        } else {
            run(mount, random.nextInt(mount.last + 1, changes.size()));
        }
    }

    private void run(Mount mount, int index) {
        var change = changes.get(index);
        var members = new TreeSet<>(change.members().stream().map(member -> member.node).toList());
        trace.add(new Event(mount.node, "runs " + change.term() + " with", members));
        mount.last = index;
        mount.running = true;
        change.begun().add(mount);
        carryOut(mount, mount.locks.run(change.term(), members));
    }

    private void deliverAll() {
        for (int left = 100_000; deliverOne(); left--) {
            check(left > 0, "messages never end", mounts.keySet());
        }
    }

    private boolean deliverOne() {
        var busy = links.stream().filter(link -> !link.messages().isEmpty()).toList();
        if (busy.isEmpty()) {
            return false;
        }
        var link = anyOf(busy);
        var message = link.messages().removeFirst();
        if (!message.term().equals(changes.getLast().term()) && random.nextInt(8) == 0) {
            link.cut().add(message.term());
        }
        var mount = mounts.get(link.to());
        if (mount != null && !link.cut().contains(message.term())) {
            trace.add(new Event(link.to(), "hears from " + link.from(), message));
            carryOut(mount, mount.locks.heard(link.from(), message));
        }
        return true;
    }

    private void carryOut(Mount mount, List<RangeEffect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Send send -> {
                    check(!send.to().equals(mount.node), "a node sends to itself", send);
                    links.get((mount.node.number() - 1) * NODES + send.to().number() - 1).messages()
                            .add(ScriptedNodes.transmitted(send.message()));
                }
                case Answer answer -> answered(mount, answer.answer());
            }
        }
    }

    private void answered(Mount mount, RangeRequest answer) {
        trace.add(new Event(mount.node, "answers", answer));
        lastAnswer = answer;
        mount.kernel.written(answer);
        check(answer.result() != -RangeRequest.ENOLCK || limit < RangeLocks.LIMIT || mounts.get(mount.node) != mount,
                "a request has failed without a reason", answer);
        if (answer.operation() == RangeRequest.LOCK && answer.result() == 0) {
            grants++;
            check(mount.running, "a stopped node has granted", answer);
            var change = changes.get(mount.last);
            check(change.begun().containsAll(change.members()), "a grant has come before a report", answer);
            SimulatedKernel.bytesOf(answer).forEach(place -> {
                var modes = modes((int) answer.inode(), place);
                check(modes.size() < 2 || !modes.contains((int) EXCLUSIVE), "two owners conflict", answer);
            });
        }
    }

    private void checkAtRest() {
        for (var mount : mounts.values()) {
            check(mount.locks.awaited().isEmpty(), "a node is still awaited", mount.locks.awaited());
            for (var request : mount.kernel.open()) {
                check(request.waits() && isBlocked(mount, request), "a request hangs", request);
            }
        }
        var prober = mounts.get(mounts.lastKey());
        for (int file = 0; file < FILES; file++) {
            for (int place = 0; place < BYTES; place++) {
                var modes = modes(file, place);
                probe(prober, file, place, true, !modes.isEmpty());
                probe(prober, file, place, false, modes.contains((int) EXCLUSIVE));
            }
        }
    }

    private void probe(Mount mount, int file, int place, boolean exclusive, boolean conflict) {
        lastAnswer = null;
        mount.kernel.probe(file, place, exclusive);
        deliverAll();
        check(lastAnswer != null && lastAnswer.result() == (conflict ? 1 : 0),
                conflict ? "a range is forgotten" : "a range is left over", lastAnswer);
    }

    private boolean isBlocked(Mount mount, RangeRequest request) {
        return SimulatedKernel.bytesOf(request).anyMatch(place -> {
            var others = modes((int) request.inode(), place);
            others.remove(Integer.valueOf(mount.kernel.mode(request, place)));
            return request.exclusive() ? !others.isEmpty() : others.contains((int) EXCLUSIVE);
        });
    }

    /** The mode of each process that holds a byte. */
    private List<Integer> modes(int file, int place) {
        var all = IntStream.concat(mounts.values().stream().flatMapToInt(mount -> mount.kernel.modes(file, place)),
                unfenced.stream().flatMapToInt(mount -> mount.kernel.modes(file, place)));
        return new ArrayList<>(all.filter(mode -> mode != FREE).boxed().toList());
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
