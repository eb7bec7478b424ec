package org.quorate.rgmanager.core.probe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.StoredDisks;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The comparison of what this node has under a resource's name with the service's object. A disk is compared with its
 * stored identity alone. For a VM, and for a disk before its first start, the nodes that may become the owner count.
 */
final class Identities {
    private final CoreContext context;
    private final AttributeWrites writes;
    private final DiskWrites disks;
    private final StoredDisks stored;
    /** For each part that is in use here, what the possible owners had under its name in the last round that told. */
    private final SortedMap<Part, List<Identity>> ofOthers = new TreeMap<>();

    Identities(CoreContext context, AttributeWrites writes, DiskWrites disks) {
        this.context = context;
        this.writes = writes;
        this.disks = disks;
        stored = context.attributes().disks();
    }

    /** Unknown for a resource that has no identity. */
    Match match(Reading reading, ProbeScope scope) {
        var disk = scope.disk(reading.use());
        var known = disk.flatMap(one -> stored.identity(one.part()));
        if (known.isPresent()) {
            return reading.identity().compare(known.get());
        }
        if (disk.filter(one -> one.isExclusive() && stored.othersWith(reading.identity(), one.part()).stream()
                .anyMatch(other -> scope.by().userOf(other).isPresent())).isPresent()) {
            return Match.OTHER;
        }
        var matches = PartNames.identified(reading.use()).stream().flatMap(part -> Stream.concat(
                stored.identity(part).stream(), ofOthers.getOrDefault(part, List.of()).stream()))
                .map(reading.identity()::compare).toList();
        return matches.contains(Match.SAME) ? Match.SAME : matches.contains(Match.OTHER) ? Match.OTHER : Match.UNKNOWN;
    }

    /** The stored identity of a disk, or the one that the last owner of a VM has told. */
    Optional<Identity> ofOwner(TreeNode use) {
        return PartNames.identified(use).flatMap(stored::identity);
    }

    /** Whether a resource has an identity that no owner has told yet. */
    boolean isMissing(TreeNode use) {
        return Disk.of(use).map(Disk::part).or(() -> PartNames.identified(use))
                .filter(part -> stored.identity(part).isEmpty()).isPresent();
    }

    /** Whether a reading tells an identity, and no round has compared that; true once until {@link #compareAgain}. */
    boolean takeUncompared(Reading reading, ProbeScope scope) {
        return reading.identity().isKnown() && match(reading, scope) == Match.UNKNOWN
                && PartNames.identified(reading.use())
                        .filter(part -> ofOthers.putIfAbsent(part, List.of()) == null).isPresent();
    }

    /** A later round may tell what none has told yet, as when a node has joined or has released its locks. */
    void compareAgain() {
        ofOthers.values().removeIf(List::isEmpty);
    }

    /** The other nodes of a round have these identities under the names of their parts. */
    void compare(Reading reading, Map<String, List<Identity>> told) {
        PartNames.identified(reading.use()).filter(part -> told.containsKey(part.name()))
                .ifPresent(part -> ofOthers.put(part, told.get(part.name())));
    }

    /** Tells all members the identity of a resource that runs here. */
    void publish(Reading reading, ProbeScope scope) {
        var disk = scope.disk(reading.use());
        if (!reading.identity().isKnown()) {
            return;
        }
        if (disk.isPresent()) {
            disk.filter(_ -> reading.is(State.ACTIVE))
                    .ifPresent(one -> disks.adopted(scope.service(), one, reading.identity()));
        } else if (reading.is(State.ACTIVE, State.MISPLACED)) {
            PartNames.identified(reading.use()).ifPresent(part -> writes.send(NodeAttribute.of(0,
                    AttributeNames.identity(part.name()), false, Optional.of(reading.identity().text()))));
        }
    }

    /** Forgets the parts that cluster.conf no longer has. */
    void forget(List<Part> gone) {
        gone.forEach(ofOthers::remove);
        gone.stream().filter(part -> context.members().steward() == context.self()
                        && stored.all().containsKey(part) && stored.all().get(part).serial() == 0)
                .forEach(part -> writes.send(
                        NodeAttribute.of(0, AttributeNames.identity(part.name()), false, Optional.empty())));
    }
}
