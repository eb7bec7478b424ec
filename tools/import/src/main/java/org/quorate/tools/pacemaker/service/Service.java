package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.resource.VirtualMachine;

/** A service or VM while it is put together. If it has instances, its other members are the primary's content. */
final class Service {
    /** Its place among all services. */
    final int index;
    final List<Member> members;
    final boolean hasInstances;
    final boolean hasPrimary;
    /** The resource that it is named after: a clone, or else a group, or else its first primitive. */
    final Resource namesake;
    final Notes notes;

    String name = "";
    /** The nodes that it may run on, by their places. */
    final BitSet allowed = new BitSet();
    /** The number of its instances, if that is less than its allowed nodes. */
    OptionalInt count = OptionalInt.empty();
    Optional<String> domain = Optional.empty();
    /** Whether its failover domain prefers some nodes. */
    boolean prefersNodes;
    /** Whether it returns to a node that it prefers. */
    boolean failsBack;
    final Set<String> require = new LinkedHashSet<>();
    final Set<Service> with = new LinkedHashSet<>();
    final Set<Service> depend = new LinkedHashSet<>();
    /** Those that its instances wait for as a whole, and not each on its own node. */
    final Set<Service> dependThroughStandIn = new LinkedHashSet<>();
    /** The name of an empty service beside its primary or one instance, for instances to depend on. */
    Optional<String> standIn = Optional.empty();
    boolean dependsSoftly;
    final Set<Service> apart = new LinkedHashSet<>();
    boolean apartSoftly;
    /** The services for which it must give up its node. */
    final Set<Service> yieldsTo = new LinkedHashSet<>();
    /** What it takes of a node's capacity. */
    final Map<String, Long> needs = new LinkedHashMap<>();
    /** Whether it would need more than any node has. */
    boolean tooLarge;
    int importance;
    /** The orders among its members; they have no cycle. */
    final List<Link> orders = new ArrayList<>();

    Service(int index, List<Member> members) {
        this.index = index;
        this.members = List.copyOf(members);
        this.hasInstances = members.stream().anyMatch(member -> member.replicated);
        this.hasPrimary = members.stream().anyMatch(member -> member.resource.isPromotable());
        this.notes = members.getFirst().notes;
        List<Resource> tops = members.stream().filter(member -> member.replicated == hasInstances)
                .map(member -> member.resource.top()).toList();
        this.namesake = tops.stream().filter(top -> top.kind() != Resource.Kind.PRIMITIVE).findFirst()
                .orElse(tops.getFirst());
    }

    /** The top-level resources of the CIB that it is made of. */
    List<Resource> sources() {
        return members.stream().map(member -> member.resource.top()).distinct().toList();
    }

    Origin origin() {
        return namesake.origin();
    }

    /** Whether it is written as a {@code vm}. */
    boolean isVm() {
        return members.size() == 1 && !hasInstances && VirtualMachine.isOne(members.getFirst().resource);
    }

    /** Whether there is one node that it can be said to run on. */
    boolean hasOwner() {
        return hasPrimary || !hasInstances;
    }

    /** The number of nodes that have an instance when all is well. */
    int instances() {
        return count.orElse(allowed.cardinality());
    }

    /** As other services name it. */
    String fullName() {
        return (isVm() ? "vm:" : "service:") + name;
    }
}
