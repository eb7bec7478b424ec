package org.quorate.rgmanager.core.attribute;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The services that a hands-off node may run, and their resources. It is a stored value, and takes the place of their
 * locks while the node's daemons are down: no other node starts any of them.
 *
 * @param parts  the names of the resources' locks
 * @param isFirm whether every node of cluster.conf has stored these names; only then may the locks be released
 */
public record Reservation(SortedSet<ServiceName> services, SortedSet<String> parts, boolean isFirm) {
    public static final Reservation NONE = new Reservation(new TreeSet<>(), new TreeSet<>(), false);

    private static final String FIRM = "firm";
    private static final String SERVICE = "service ";
    private static final String PART = "part ";

    public Reservation {
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
        parts = Collections.unmodifiableSortedSet(new TreeSet<>(parts));
    }

    static Reservation parse(String value) {
        var lines = List.of(value.split("\n"));
        return new Reservation(after(SERVICE, lines).map(ServiceName::new).collect(toCollection(TreeSet::new)),
                after(PART, lines).collect(toCollection(TreeSet::new)), lines.contains(FIRM));
    }

    private static Stream<String> after(String prefix, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).replace("%0A", "\n").replace("%25", "%"));
    }

    /** The stored value, a line for each name; empty for {@link #NONE}. */
    public Optional<String> value() {
        return Stream.of(Stream.of(FIRM).filter(_ -> isFirm), services.stream().map(one -> line(SERVICE, one.text())),
                        parts.stream().map(one -> line(PART, one))).flatMap(lines -> lines)
                .collect(collectingAndThen(joining("\n"), Optional::of)).filter(text -> !text.isEmpty());
    }

    private static String line(String prefix, String name) {
        return prefix + name.replace("%", "%25").replace("\n", "%0A");
    }

    /** This one with more names. It is no longer firm if any of them is new. */
    public Reservation with(Collection<ServiceName> moreServices, Collection<String> moreParts) {
        if (services.containsAll(moreServices) && parts.containsAll(moreParts)) {
            return this;
        }
        return new Reservation(union(services, moreServices), union(parts, moreParts), false);
    }

    private static <T> SortedSet<T> union(SortedSet<T> some, Collection<T> more) {
        var all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    public Reservation firm(boolean firm) {
        return new Reservation(services, parts, firm);
    }
}
