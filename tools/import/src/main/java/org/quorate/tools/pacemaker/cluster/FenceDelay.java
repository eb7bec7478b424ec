package org.quorate.tools.pacemaker.cluster;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;

/**
 * How long Pacemaker waits before it uses a device on a node: at random from {@code pcmk_delay_base} to
 * {@code pcmk_delay_max}. Without a maximum it waits for the base, and a lower maximum cuts the base.
 *
 * @param leastSeconds the shortest wait
 * @param mostSeconds  the longest wait
 */
record FenceDelay(long leastSeconds, long mostSeconds) {
    static final FenceDelay NONE = new FenceDelay(0, 0);

    private static final String BASE = "pcmk_delay_base";
    private static final String MAX = "pcmk_delay_max";

    static FenceDelay of(Values parameters, Node target) {
        long base = parameters.get(BASE).map(text -> baseOf(text, target.name())).orElse(0L);
        long max = Seconds.parse(parameters.word(MAX, "")).orElse(0);
        return max == 0 ? new FenceDelay(base, base) : new FenceDelay(Math.min(base, max), max);
    }

    /** One duration, or a map such as {@code node1:0s;node2:10s}, in which a node that is missing has no delay. */
    private static long baseOf(String text, String node) {
        return Seconds.parse(text).orElseGet(() -> HostMap.parse(text).plugs().entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(node))
                .mapToLong(entry -> Seconds.parse(entry.getValue()).orElse(0)).findFirst().orElse(0));
    }

    /** The names of the delays that a device has, without those whose values are no delays. */
    static List<String> understood(Values parameters) {
        return Stream.of(BASE, MAX).filter(name -> parameters.get(name).filter(text ->
                Seconds.parse(text).isPresent() || name.equals(BASE) && isMap(text)).isPresent()).toList();
    }

    private static boolean isMap(String text) {
        var map = HostMap.parse(text);
        return !map.malformed() && map.plugs().values().stream().map(Seconds::parse).allMatch(OptionalLong::isPresent);
    }

    /** Pacemaker waits before each device of a level. */
    FenceDelay plus(FenceDelay next) {
        return new FenceDelay(leastSeconds + next.leastSeconds, mostSeconds + next.mostSeconds);
    }

    /** The wait before one of two methods, whichever fences the node. */
    FenceDelay or(FenceDelay other) {
        return new FenceDelay(Math.min(leastSeconds, other.leastSeconds), Math.max(mostSeconds, other.mostSeconds));
    }

    /** The most by which one of two waits is longer than the other. */
    long longestLead(FenceDelay other) {
        return Math.max(mostSeconds - other.leastSeconds, other.mostSeconds - leastSeconds);
    }
}
