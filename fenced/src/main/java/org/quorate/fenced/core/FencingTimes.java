package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.RememberTimes;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fencing.StatusCheck;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;

/**
 * How long this node needs to switch others off. A status query tells how soon a device has its order, but not how long
 * it then takes: a board may answer at once, and cut the power many seconds later. Only a real fencing measures that.
 */
final class FencingTimes {
    /** For a method that was never timed: the 15 s that Red Hat's guides allow a board, and a fifth more. */
    static final Duration GUESS = Duration.ofSeconds(18);
    /** The longest of so many fencings counts, so that one on a bad day is forgotten in the end. */
    private static final int KEPT = 3;
    /** The next fencing may be slower than those that were timed. */
    private static final int PERCENT_OF_MEASURED = 150;

    /** The times of real fencings, the oldest first. Stored after each change. */
    private final List<MethodTime> measured = new ArrayList<>();
    /** The times until the order, by the latest status queries. */
    private List<MethodTime> orders = List.of();

    /** What was stored before this start. */
    void recalled(List<MethodTime> stored) {
        measured.addAll(stored);
    }

    void checked(List<MethodTime> latest) {
        orders = latest;
    }

    /** A real fencing was timed. The times of methods that cluster.conf no longer has are dropped. */
    void timed(FencePolicy policy, MethodTime time, List<FenceEffect> todo) {
        if (!isOfPolicy(policy, time) || time.millis() <= 0) {
            return;
        }
        measured.removeIf(old -> !isOfPolicy(policy, old));
        var earlier = of(measured, time.node(), time.method()).toList();
        earlier.stream().limit(Math.max(0, earlier.size() - KEPT + 1)).forEach(measured::remove);
        measured.add(time);
        todo.add(new RememberTimes(measured));
    }

    private static boolean isOfPolicy(FencePolicy policy, MethodTime time) {
        return policy.nodes().stream().anyMatch(node -> node.name().name().equals(time.node())
                && node.switching().containsValue(time.method()));
    }

    /** How long the slowest of a node's methods needs until the node is off. */
    Duration untilOff(FencePolicy.Node node) {
        return node.switching().values().stream()
                .map(method -> untilOrder(node.name(), method).plus(longest(measured, node.name(), method)
                        .map(time -> time.multipliedBy(PERCENT_OF_MEASURED).dividedBy(100)).orElse(GUESS)))
                .max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** The longest time that a real fencing of a node has taken; zero if none was timed. */
    Duration slowest(FencePolicy.Node node) {
        return node.switching().values().stream().flatMap(method -> longest(measured, node.name(), method).stream())
                .max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** Whether a node's first method has switched it off while it ran, which shows that the plug is its own. */
    boolean hasSwitchedOff(FencePolicy.Node node) {
        return longest(measured, node.name(), node.firstMethod()).isPresent();
    }

    /** How long a method needs until its devices have their orders. */
    private Duration untilOrder(NodeName node, String method) {
        return longest(orders, node, method).orElse(StatusCheck.UNTIMED_ORDER);
    }

    /** The numbers of a node's methods whose time is a guess. */
    List<Integer> untimed(FencePolicy.Node node) {
        return node.switching().entrySet().stream()
                .filter(method -> longest(measured, node.name(), method.getValue()).isEmpty()).map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<Duration> longest(List<MethodTime> times, NodeName node, String method) {
        return of(times, node.name(), method).map(time -> Duration.ofMillis(time.millis())).max(Duration::compareTo);
    }

    private static Stream<MethodTime> of(List<MethodTime> times, String node, String method) {
        return times.stream().filter(time -> time.node().equals(node) && time.method().equals(method));
    }
}
