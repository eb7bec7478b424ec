package org.quorate.rgmanager.core.attribute;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting;

/**
 * The {@link Sighting}s in a table of attributes: at most one result of a probe and one failed start for each service
 * and node. They are values of the whole cluster, so that they outlast their node's membership. As with an order, the
 * passing value is later than the stored one, and an empty one withdraws it.
 */
public final class Sightings {
    private static final String PREFIX = "#seen-";
    private static final String KINDS = Stream.of(Sighting.Kind.values()).map(Enum::name)
            .collect(Collectors.joining("|"));
    private static final String CREDENCES = Stream.of(Sighting.Credence.values()).map(Enum::name)
            .collect(Collectors.joining("|"));
    /**
     * Format 1 has the kind, since, the version, the resource and the output. Format 2 has the credence and the list of
     * {@code PATH=IDENTITY} before those.
     */
    private static final Pattern VALUE = Pattern.compile("(?:1|2 (" + CREDENCES + ") ([^ ]*)) (" + KINDS
            + ") (\\d{1,18}) (-?\\d{1,10}) ([^ ]*) (.*)", Pattern.DOTALL);

    private final AttributeTable table;
    /** By service and the attribute's name; follows the table, and has no empty entry. */
    private final SortedMap<ServiceName, SortedMap<String, Sighting>> byService = new TreeMap<>();
    /** The attributes that were written since {@link #takeChanged}. */
    private final SortedSet<String> changed = new TreeSet<>();

    Sightings(AttributeTable table) {
        this.table = table;
    }

    public static boolean isOne(NodeAttribute value) {
        return value.node() == 0 && value.name().startsWith(PREFIX);
    }

    /** The service that one of these attributes is about. */
    public static ServiceName serviceOf(String name) {
        return new ServiceName(name.split("-", 4)[3]);
    }

    /** The passing value that holds a sighting, in the oldest format that can. */
    public static NodeAttribute attribute(Sighting seen) {
        String format = seen.has(Sighting.Credence.FULL) && seen.found().isEmpty() ? "1"
                : "2 " + seen.credence() + " " + seen.found().entrySet().stream()
                        .map(one -> escaped(one.getKey()) + "=" + escaped(one.getValue()))
                        .collect(Collectors.joining(","));
        return passing(seen, format + " " + seen.kind() + " " + seen.since() + " " + seen.version() + " "
                + seen.resource().replace("%", "%25").replace(" ", "%20") + " " + seen.output());
    }

    private static String escaped(String text) {
        return text.replace("%", "%25").replace(" ", "%20").replace(",", "%2C").replace("=", "%3D");
    }

    private static String unescaped(String text) {
        return text.replace("%3D", "=").replace("%2C", ",").replace("%20", " ").replace("%25", "%");
    }

    /** The passing value that withdraws it. */
    public static NodeAttribute withdrawal(Sighting seen) {
        return passing(seen, "");
    }

    private static NodeAttribute passing(Sighting seen, String value) {
        return NodeAttribute.of(0, PREFIX + (seen.is(Sighting.Kind.START_FAILED) ? "start-" : "probe-") + seen.node()
                + "-" + seen.service(), false, Optional.of(value));
    }

    /** The sighting that an attribute holds, if any. */
    public static Optional<Sighting> parse(String name, String value) {
        return Optional.of(name).filter(_ -> name.startsWith(PREFIX)).map(_ -> VALUE.matcher(value))
                .filter(Matcher::matches).map(fields -> new Sighting(serviceOf(name),
                        Integer.parseInt(name.split("-", 4)[2]), Sighting.Kind.valueOf(fields.group(3)),
                        unescaped(fields.group(6)), Long.parseLong(fields.group(4)), Integer.parseInt(fields.group(5)),
                        fields.group(7), Sighting.Credence.valueOf(Objects.requireNonNullElse(fields.group(1), "FULL")),
                        found(Objects.requireNonNullElse(fields.group(2), ""))));
    }

    private static SortedMap<String, String> found(String list) {
        var found = new TreeMap<String, String>();
        Stream.of(list.split(",")).map(one -> one.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> found.put(unescaped(pair[0]), unescaped(pair[1])));
        return found;
    }

    /** Any value of the table may have changed. */
    void reread() {
        byService.clear();
        table.all().forEach(this::written);
    }

    void written(NodeAttribute value) {
        if (isOne(value)) {
            var service = serviceOf(value.name());
            byService.computeIfAbsent(service, _ -> new TreeMap<>())
                    .compute(value.name(), (name, _) -> current(name).orElse(null));
            byService.remove(service, Collections.emptySortedMap());
            changed.add(value.name());
        }
    }

    private Optional<Sighting> current(String name) {
        return table.value(0, name).flatMap(value -> parse(name, value));
    }

    public List<Sighting> of(ServiceName service) {
        var found = byService.get(service);
        return found == null ? List.of() : List.copyOf(found.values());
    }

    public List<Sighting> all() {
        return byService.values().stream().flatMap(ofOne -> ofOne.values().stream()).toList();
    }

    public boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** The names of the attributes that were written since the last call. */
    public List<String> takeChanged() {
        var taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    /** The write that the disks need for an attribute. Only identified copies and failed starts outlast a restart. */
    public Optional<NodeAttribute> toStore(String name) {
        return Optional.of(NodeAttribute.of(0, name, true, current(name)
                .filter(seen -> seen.isIdentifiedCopy() || seen.is(Sighting.Kind.START_FAILED))
                .map(seen -> attribute(seen).value()))).filter(write -> !table.has(write));
    }
}
