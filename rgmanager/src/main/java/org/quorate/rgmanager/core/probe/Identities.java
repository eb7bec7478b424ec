package org.quorate.rgmanager.core.probe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The comparison of what this node has under a resource's name with what the service's owner has. The nodes that may
 * become the owner count too: a service may never have run, or its disk may have got a new file system since.
 */
final class Identities {
    private final CoreContext context;
    private final AttributeWrites writes;
    /** For each part that is in use here, what the possible owners had under its name in the last round that told. */
    private final SortedMap<Part, List<Identity>> ofOthers = new TreeMap<>();

    Identities(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
    }

    /** Unknown for a resource that has no identity. */
    Match match(Reading reading) {
        var part = PartNames.identified(reading.use());
        var matches = part.stream().flatMap(one -> Stream.concat(ofOwner(one).stream(),
                ofOthers.getOrDefault(one, List.of()).stream())).map(reading.identity()::compare).toList();
        return matches.contains(Match.SAME) ? Match.SAME : matches.contains(Match.OTHER) ? Match.OTHER : Match.UNKNOWN;
    }

    private Optional<Identity> ofOwner(Part part) {
        return context.attribute(0, AttributeNames.identity(part.name())).map(Identity::new);
    }

    /** The identity that the last owner has told of a resource. */
    Optional<Identity> ofOwner(TreeNode use) {
        return PartNames.identified(use).flatMap(this::ofOwner);
    }

    /** Whether a resource has an identity that no owner has told yet. */
    boolean isMissing(TreeNode use) {
        return PartNames.identified(use).filter(part -> ofOwner(part).isEmpty()).isPresent();
    }

    /** Whether a reading tells an identity, and no round has compared that; true once until {@link #compareAgain}. */
    boolean takeUncompared(Reading reading) {
        return reading.identity().isKnown() && match(reading) == Match.UNKNOWN && PartNames.identified(reading.use())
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
    void publish(Reading reading) {
        PartNames.identified(reading.use())
                .filter(_ -> reading.is(State.ACTIVE, State.MISPLACED) && reading.identity().isKnown())
                .ifPresent(part -> writes.send(NodeAttribute.of(0, AttributeNames.identity(part.name()), false,
                        Optional.of(reading.identity().text()))));
    }

    /** Forgets the parts that cluster.conf no longer has. */
    void forget(List<Part> gone) {
        gone.forEach(ofOthers::remove);
        gone.stream().filter(part -> context.members().steward() == context.self() && ofOwner(part).isPresent())
                .forEach(part -> writes.send(
                        NodeAttribute.of(0, AttributeNames.identity(part.name()), false, Optional.empty())));
    }
}
