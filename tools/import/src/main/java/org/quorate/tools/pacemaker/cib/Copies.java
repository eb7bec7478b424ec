package org.quorate.tools.pacemaker.cib;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.tools.pacemaker.output.Origin;

/**
 * A clone whose instances differ by their numbers, and may share a node. It is read as one group for each instance.
 *
 * @param origin  the clone
 * @param perNode the most instances on one node
 */
public record Copies(Origin origin, int count, int perNode) {
    private static final String OWN_ADDRESS = "unique_clone_address";
    private static final Pattern LAST_NUMBER = Pattern.compile("(.*\\.)([0-9]{1,3})");

    /** Whether a clone with these options can have several instances on a node. */
    public static boolean sharesNodes(Values options) {
        return options.number("clone-node-max").orElse(1) > 1 && options.is("globally-unique", true);
    }

    /**
     * Empty for a resource that is to stay as it is: one that a service with instances can stand for, one with roles,
     * one that becomes no service, and one whose instances share an address.
     */
    static Optional<Copies> of(Resource clone, int nodes) {
        Values options = clone.settings().inherited();
        List<Resource> all = clone.subtree().toList();
        if (clone.kind() != Resource.Kind.CLONE || clone.isPromotable() || all.stream()
                .anyMatch(one -> one.agent().fences() || one.agent().isOcf("ping", "pingd", "ethmonitor"))) {
            return Optional.empty();
        }
        int count = options.number("clone-max").orElse(nodes);
        List<Resource> addresses = all.stream().filter(one -> one.agent().isOcf("IPaddr", "IPaddr2")).toList();
        boolean wanted = sharesNodes(options) || !addresses.isEmpty() && clone.isUnique();
        int perNode = Math.max(1, options.number("clone-node-max").orElse(1));
        return wanted && count > 0 && addresses.stream().allMatch(one -> address(one, count - 1).isPresent())
                ? Optional.of(new Copies(clone.origin(), count, perNode)) : Optional.empty();
    }

    /** The address of an instance, where the agent would add its number to the first. */
    private static Optional<String> address(Resource primitive, int number) {
        Matcher parts = LAST_NUMBER.matcher(primitive.parameters().get("ip").orElse(""));
        if (!primitive.agent().isOcf("IPaddr2") || !primitive.parameters().is(OWN_ADDRESS, false) || !parts.matches()) {
            return Optional.empty();
        }
        int last = Integer.parseInt(parts.group(2)) + number;
        return last > 255 ? Optional.empty() : Optional.of(parts.group(1) + last);
    }

    /** The parameters of a resource in one instance. An address is written out, so that the validator can see it. */
    Values parameters(Resource resource, int number) {
        Optional<String> address = address(resource, number);
        if (address.isPresent()) {
            return Values.of(Map.of("ip", address.get())).or(resource.parameters().without(OWN_ADDRESS::equals));
        }
        if (!resource.agent().standard().equals("ocf")) {
            return resource.parameters();
        }
        var told = new LinkedHashMap<String, String>();
        told.put("CRM_meta_clone", Integer.toString(number));
        told.put("CRM_meta_clone_max", Integer.toString(count));
        told.put("CRM_meta_clone_node_max", Integer.toString(perNode));
        told.put("CRM_meta_globally_unique", "true");
        return resource.parameters().or(Values.of(told));
    }
}
