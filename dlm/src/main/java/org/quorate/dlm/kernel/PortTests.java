package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * The tests of other kernels' ports for the mounts that wait. A member that joined behind a firewall would freeze all
 * others. A kernel takes every connection from a known address for that node's own, so one test serves all lockspaces.
 */
final class PortTests {
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

    private final ControllerContext context;
    /** By node, the number of the test that is under way. */
    private final SortedMap<NodeId, Long> running = new TreeMap<>();
    /** By node, the latest result. */
    private final SortedMap<NodeId, Result> results = new TreeMap<>();
    /** The number of the latest test; only grows. */
    private long tests;

    private record Result(boolean open, Moment at) {}

    PortTests(ControllerContext context) {
        this.context = context;
    }

    /** Whether a node's port is open; empty until that is known. Begins a test if one is needed. */
    Optional<Boolean> isOpen(NodeId peer) {
        var result = Optional.ofNullable(results.get(peer));
        boolean due = result.filter(last -> last.open() || context.now().isBefore(last.at().plus(REPEAT_AFTER)))
                .isEmpty();
        if (due && !running.containsKey(peer)) {
            running.put(peer, ++tests);
            context.add(new KernelEffect.TestPort(tests, peer, context.addressOf(peer)));
        }
        return result.map(Result::open);
    }

    void tested(KernelEvent.PortTested test) {
        if (running.remove(test.peer(), test.number())) {
            results.put(test.peer(), new Result(test.open(), context.now()));
        }
    }

    /** Forgets all results, and ignores those that are still to come. */
    void clear() {
        running.clear();
        results.clear();
    }
}
