package org.quorate.ccsd.core.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;
import org.quorate.protocol.ccs.KeyStep.Action;

/** Five nodes whose requests arrive one at a time in a seeded order, so that a fault fits between any two. */
final class KeyCluster {
    static final String OLD = "old";
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    final SortedMap<String, KeyState> disks = new TreeMap<>();
    final SortedSet<String> members = new TreeSet<>(NODES);
    /** The nodes that have never left. */
    final SortedSet<String> steady = new TreeSet<>(NODES);
    private final List<Request> underWay = new ArrayList<>();
    private final Random random;

    private record Request(Command by, String to, KeyStep step) {}

    /** One run of the command, as KeyChange does it. Its requests may outlive it. */
    final class Command {
        private final SortedMap<String, KeyState> answers = new TreeMap<>();
        private boolean first = true;
        boolean ended;
        boolean succeeded;

        private void ask() {
            answers.clear();
            members.forEach(node -> underWay.add(new Request(this, node, KeyStep.CHECK)));
        }

        private void goOn(boolean checked) {
            if (ended || underWay.stream().anyMatch(request -> request.by() == this)) {
                return;
            }
            var plan = checked ? KeyPlan.next(answers, first) : null;
            if (plan == null || plan.isEmpty() && !answers.keySet().equals(members)) {
                ask();
            } else if (plan.isEmpty()) {
                ended = true;
                succeeded = true;
            } else {
                first = false;
                plan.get().nodes().forEach(node -> underWay.add(new Request(this, node, plan.get().step())));
            }
        }
    }

    KeyCluster(Random random) {
        this.random = random;
        NODES.forEach(node -> disks.put(node, KeyState.of(OLD)));
    }

    Command command() {
        var command = new Command();
        command.ask();
        return command;
    }

    String anyNode() {
        return NODES.get(random.nextInt(NODES.size()));
    }

    /** Delivers one request; false if there is none. */
    boolean deliver() {
        if (underWay.isEmpty()) {
            return false;
        }
        var request = underWay.remove(random.nextInt(underWay.size()));
        var step = request.step();
        if (step.action() == Action.BEGIN) {
            step = new KeyStep(Action.BEGIN, step.from(), Long.toHexString(random.nextLong()), false);
        }
        if (!take(request.to(), step, true)) {
            request.by().ended = true;
        } else if (step.action() == Action.SHARE) {
            var accept = step.with(Action.ACCEPT);
            members.forEach(node -> underWay.add(new Request(request.by(), node, accept)));
        } else if (step.action() == Action.CHECK) {
            request.by().answers.put(request.to(), disks.get(request.to()));
        }
        request.by().goOn(step.action() == Action.CHECK);
        return true;
    }

    private boolean take(String node, KeyStep step, boolean careful) {
        var state = disks.get(node);
        boolean needed = careful && members.contains(node)
                && members.stream().anyMatch(other -> !disks.get(other).holds(state.newest()));
        var after = KeyRules.after(state, step, needed);
        after.ifPresent(next -> disks.put(node, next));
        return after.isPresent();
    }

    /** The node leaves. If it crashes, requests to it are lost; behind a partition they may still arrive. */
    void leave(String node, boolean crashes) {
        if (members.size() == 1 || !members.remove(node)) {
            return;
        }
        steady.remove(node);
        if (crashes) {
            underWay.stream().filter(request -> request.to().equals(node)).forEach(lost -> lost.by().ended = true);
            underWay.removeIf(request -> request.to().equals(node));
        }
    }

    /** A node joins if one member lets it into the view, and it then hears all. */
    void join(String node) {
        if (members.stream().anyMatch(member -> meet(node, member))
                && members.stream().allMatch(member -> hear(node, member))) {
            members.add(node);
        }
    }

    /** What KeyWatch does. */
    void catchUp(String node) {
        var state = disks.get(node);
        var reached = NODES.stream().filter(other -> hear(node, other)).map(disks::get).toList();
        if (KeyRules.isOvertaken(state, reached)) {
            var drop = new KeyStep(Action.DROP, state.oldest(), state.newest(), true);
            take(node, drop.with(Action.SWITCH), true);
            take(node, drop, members.contains(node));
        }
    }

    /** Members of one view need a common key. */
    boolean hear(String one, String other) {
        return disks.get(one).holds(disks.get(other).oldest()) || disks.get(one).holds(disks.get(other).newest());
    }

    /** Strangers need one that neither has switched away from; SealTest holds the real rule to the same table. */
    boolean meet(String one, String other) {
        return admits(disks.get(one), disks.get(other)) && admits(disks.get(other), disks.get(one));
    }

    private static boolean admits(KeyState receiver, KeyState sender) {
        return sender.holds(receiver.newest()) || !receiver.switched() && sender.holds(receiver.oldest());
    }

    void assertMembersHearEachOther() {
        for (String one : members) {
            if (!members.stream().allMatch(other -> hear(one, other))) {
                throw new AssertionError(one + " does not hear all of " + members + ": " + disks);
            }
        }
    }

    /** Runs the command without faults. */
    void finish() {
        var command = command();
        for (int requests = 0; requests < 1000 && deliver(); requests++) {
            assertMembersHearEachOther();
        }
        assertThat(command.succeeded).as("finished on %s: %s", members, disks).isTrue();
        var key = KeyState.of(disks.get(members.first()).newest());
        assertThat(key.holds(OLD)).isFalse();
        assertThat(members.stream().map(disks::get)).containsOnly(key);
    }
}
