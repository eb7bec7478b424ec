package org.quorate.rgmanager.core.attribute;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Part;

/**
 * The identities of the disks and volume groups in a table. Each is written as a passing value, which counts at once,
 * and then as a stored one. Of the two, that with the higher serial number counts.
 */
public final class StoredDisks {
    /** Format 1 has the serial number and the version before the marks. Release 0.6.0 reads and writes only those. */
    private static final Pattern VALUE = Pattern.compile("1:(\\d{1,18}):(-?\\d{1,9}) (.*)");

    private final AttributeTable table;
    /** The entry that counts for each part; follows the table. */
    private final SortedMap<Part, Entry> entries = new TreeMap<>();
    /** The parts whose entries have a mark; changes with {@link #entries}, and has no empty value. */
    private final SortedMap<String, SortedSet<Part>> byMark = new TreeMap<>();
    /** Whether an entry may have changed since {@link #takeChanged}. */
    private boolean changed;

    /**
     * What is known of one part.
     *
     * @param serial   grows with each change; 0 for the word of a VM's owner, or of an owner with release 0.6.0
     * @param version  of a cluster.conf that has the part
     * @param identity unknown if the next start is to store what it finds
     */
    public record Entry(long serial, int version, Identity identity) {
        static Entry parse(String value) {
            return Optional.of(VALUE.matcher(value)).filter(Matcher::matches)
                    .map(fields -> new Entry(Long.parseLong(fields.group(1)), Integer.parseInt(fields.group(2)),
                            new Identity(fields.group(3)))).orElseGet(() -> new Entry(0, 0, new Identity(value)));
        }

        public NodeAttribute attribute(Part part, boolean forever) {
            return NodeAttribute.of(0, AttributeNames.identity(part.name()), forever,
                    Optional.of("1:" + serial + ":" + version + " " + identity.text()));
        }
    }

    StoredDisks(AttributeTable table) {
        this.table = table;
    }

    /** Any value of the table may have changed. */
    void reread() {
        changed |= !entries.isEmpty();
        entries.clear();
        byMark.clear();
        table.all().forEach(this::written);
    }

    void written(NodeAttribute value) {
        if (value.node() != 0 || !AttributeNames.isIdentity(value.name())) {
            return;
        }
        var part = Part.named(AttributeNames.identifiedPart(value.name()));
        identity(part).ifPresent(old -> old.words().forEach(mark -> {
            byMark.getOrDefault(mark, new TreeSet<>()).remove(part);
            byMark.remove(mark, Collections.emptySortedSet());
        }));
        var stored = table.value(0, value.name(), true).map(Entry::parse);
        var counting = table.value(0, value.name(), false).map(Entry::parse)
                .filter(passing -> stored.isEmpty() || passing.serial() > stored.get().serial()).or(() -> stored);
        entries.compute(part, (_, _) -> counting.orElse(null));
        identity(part).ifPresent(now -> now.words()
                .forEach(mark -> byMark.computeIfAbsent(mark, _ -> new TreeSet<>()).add(part)));
        changed = true;
    }

    /** Empty until a start has told it, and after an administrator has accepted another disk. */
    public Optional<Identity> identity(Part part) {
        return Optional.ofNullable(entries.get(part)).map(Entry::identity).filter(Identity::isKnown);
    }

    /** The entry that replaces the present one of a part. */
    public Entry next(Part part, int version, Identity identity) {
        return new Entry(entries.containsKey(part) ? entries.get(part).serial() + 1 : 1, version, identity);
    }

    public SortedMap<Part, Entry> all() {
        return Collections.unmodifiableSortedMap(entries);
    }

    /** The other parts for which the disk with this identity is stored. */
    public List<Part> othersWith(Identity identity, Part part) {
        return identity.words().stream().flatMap(mark -> byMark.getOrDefault(mark, Collections.emptySortedSet())
                        .stream()).distinct().filter(other -> !other.equals(part)
                        && identity.compare(entries.get(other).identity()) == Identity.Match.SAME).toList();
    }

    /** The other names under which a device's disk is stored. */
    public List<Part> aliases(Part part) {
        return part.isOfKind("device") ? identity(part).map(own -> othersWith(own, part)).orElse(List.of()) : List.of();
    }

    public boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }
}
