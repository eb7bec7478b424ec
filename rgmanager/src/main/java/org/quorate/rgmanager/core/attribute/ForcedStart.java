package org.quorate.rgmanager.core.attribute;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An administrator's decision to go on with the data of the present nodes. It is a stored value that is never deleted,
 * so each copy shows from which of these decisions it descends.
 *
 * <p>Format 1 has the first three components in the name, and the others in the value.
 *
 * @param era       the first era of the copies that descend from it
 * @param node      the node id that the administrator has named, or else the first manager's
 * @param confirmed whether it is on the disks of its keepers; nothing is promoted before
 * @param overruled the node ids of those whose data it gives up
 * @param awaited   those of them that have been managers, were no members, and have not been keepers since
 * @param settled   the ids of the forced starts of the rival copies that it gives up
 * @param origin    the copy that it has accepted
 */
public record ForcedStart(long era, long wallSeconds, int node, boolean confirmed, List<Integer> overruled,
        List<Integer> awaited, List<String> settled, Origin origin) {
    /** A forced start begins with a multiple of this, which no cluster reaches by changing its keepers. */
    private static final long ERA_STEP = 1_000_000_000;
    private static final String PREFIX = "#force-";
    private static final Pattern FORM = Pattern.compile(PREFIX
            + "(\\d{1,18})-(\\d{1,18})-(\\d{1,9}) 1:(true|false):([\\d,]*):([\\d,]*):([\\d,-]*)"
            + ":(\\d{1,18}):(\\d{1,18})");

    /** The era of a copy, and the wall-clock second of its last cold start. */
    public record Origin(long era, long resumed) {}

    public ForcedStart {
        overruled = List.copyOf(overruled);
        awaited = List.copyOf(awaited);
        settled = List.copyOf(settled);
    }

    /** An era beyond all that absent nodes can have reached without force, when this is the highest one known. */
    static long eraAfter(long known) {
        return (known / ERA_STEP + 1) * ERA_STEP;
    }

    /** Whether an attribute holds one. */
    public static boolean isOne(NodeAttribute attribute) {
        return attribute.name().startsWith(PREFIX);
    }

    /** Those among these values, the oldest first. */
    static List<ForcedStart> allIn(Collection<NodeAttribute> values) {
        return values.stream().filter(ForcedStart::isOne).flatMap(value -> parse(value).stream())
                .sorted(Comparator.comparingLong(ForcedStart::era)).toList();
    }

    private static Optional<ForcedStart> parse(NodeAttribute attribute) {
        var fields = FORM.matcher(attribute.name() + " " + attribute.value());
        return !fields.matches() ? Optional.empty() : Optional.of(new ForcedStart(Long.parseLong(fields.group(1)),
                Long.parseLong(fields.group(2)), Integer.parseInt(fields.group(3)),
                Boolean.parseBoolean(fields.group(4)), words(fields.group(5)).map(Integer::valueOf).toList(),
                words(fields.group(6)).map(Integer::valueOf).toList(), words(fields.group(7)).toList(),
                new Origin(Long.parseLong(fields.group(8)), Long.parseLong(fields.group(9)))));
    }

    private static Stream<String> words(String list) {
        return Stream.of(list.split(",")).filter(word -> !word.isEmpty());
    }

    String id() {
        return era + "-" + wallSeconds + "-" + node;
    }

    /** The same once these keepers have confirmed it. */
    public ForcedStart confirmedBy(List<Integer> keepers) {
        return new ForcedStart(era, wallSeconds, node, true, overruled,
                awaited.stream().filter(other -> !keepers.contains(other)).toList(), settled, origin);
    }

    public NodeAttribute attribute() {
        return NodeAttribute.of(0, PREFIX + id(), true, Optional.of(
                "1:" + confirmed + ":" + text(overruled) + ":" + text(awaited) + ":" + text(settled)
                        + ":" + origin.era() + ":" + origin.resumed()));
    }

    private static String text(List<?> list) {
        return list.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
