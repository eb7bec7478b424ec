package org.quorate.rgmanager.core.replication;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.wording.Phrase;

/**
 * The nodes that have the data of a service with a number of instances: those that had one beside the last primary.
 *
 * <p>Agents compare only the copies that run. If spare nodes could start while there is no primary, an empty or old
 * copy might be the best that runs. So they get an instance only beside a primary, from which they can copy.
 */
record DataNodes(Instances instances) {
    /** The last primary first. Empty if no node is preferred to another, as before the first promotion. */
    List<Integer> all() {
        var configuration = context().configuration();
        return stored().filter(_ -> applies()).stream().flatMap(text -> Stream.of(text.split(" ")))
                .map(Integer::valueOf).filter(configuration.nodes()::containsKey)
                .filter(node -> configuration.allows(instances.service(), node)).toList();
    }

    boolean excludes(int node) {
        var all = all();
        return !all.isEmpty() && !all.contains(node);
    }

    String whyExcluded(int node) {
        return "the data was last on " + all().stream().map(context()::nameOf).collect(Collectors.joining(" and "))
                + "; if it is lost, run "
                + Phrase.START_WITH_OLD_DATA.mark(instances.service(), context().nameOf(node));
    }

    /** The write that makes the stored value say what runs now; empty if it does. */
    Optional<NodeAttribute> correction() {
        if (!applies()) {
            return stored().map(_ -> write(Optional.empty()));
        }
        return instances.primary() == 0 ? Optional.empty()
                : ledBy(Stream.concat(Stream.of(instances.primary()), instances.nodes(instances::runs).stream()));
    }

    /** The write by which an administrator puts a node's data in the place of theirs; empty if none is needed. */
    Optional<NodeAttribute> including(int node) {
        return Optional.of(write(Optional.of(Integer.toString(node)))).filter(_ -> excludes(node));
    }

    /** A node whose instance has stopped stays until another takes its place. */
    private Optional<NodeAttribute> ledBy(Stream<Integer> first) {
        var value = Optional.of(Stream.concat(first, all().stream()).distinct().limit(instances.limit().orElseThrow())
                .map(String::valueOf).collect(Collectors.joining(" ")));
        return value.equals(stored()) ? Optional.empty() : Optional.of(write(value));
    }

    private boolean applies() {
        return instances.limit().isPresent()
                && !context().configuration().replicated().promoted(instances.service()).isEmpty();
    }

    private Optional<String> stored() {
        return context().attribute(0, AttributeNames.dataNodes(instances.service()));
    }

    private NodeAttribute write(Optional<String> value) {
        return NodeAttribute.of(0, AttributeNames.dataNodes(instances.service()), true, value);
    }

    private CoreContext context() {
        return instances.context();
    }
}
