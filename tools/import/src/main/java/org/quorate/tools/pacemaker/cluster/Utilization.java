package org.quorate.tools.pacemaker.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;

/** Converts {@code utilization} to the amounts of {@code capacity} and {@code needs}. */
public final class Utilization {
    private Utilization() {}

    /** Whether Pacemaker heeds it: by default it does not. */
    public static boolean isUsed(Cib cib) {
        return !cib.properties().word("placement-strategy", "default").equals("default");
    }

    /** The positive amounts, under names that cluster.conf accepts. */
    public static Map<String, Long> amounts(Values utilization) {
        var amounts = new LinkedHashMap<String, Long>();
        for (String name : utilization.names()) {
            utilization.get(name, value -> !name.isEmpty() && value.strip().matches("0*[0-9]{1,10}"))
                    .map(value -> Long.valueOf(value.strip())).filter(amount -> amount > 0)
                    .ifPresent(amount -> amounts.put(name(name), amount));
        }
        return amounts;
    }

    /** The amounts that stand for {@code clone-node-max}: by their names, how many instances fit on a node. */
    public static Map<String, Long> places(List<Resource> resources) {
        var places = new LinkedHashMap<String, Long>();
        resources.stream().flatMap(resource -> resource.copies().stream())
                .filter(copies -> copies.perNode() < copies.count())
                .forEach(copies -> places.put(name("instances-of-" + copies.origin().id()), (long) copies.perNode()));
        return places;
    }

    /** The amounts of a node, with the {@link #places}. */
    public static Map<String, Long> capacity(Node node, Map<String, Long> places) {
        Map<String, Long> capacity = amounts(node.utilization());
        capacity.putAll(places);
        return capacity;
    }

    private static String name(String wanted) {
        return wanted.replaceAll("[\\s\\h=]", "_");
    }

    /** As an attribute's value. */
    public static String text(Map<String, Long> amounts) {
        return amounts.entrySet().stream().map(amount -> amount.getKey() + "=" + amount.getValue())
                .collect(Collectors.joining(" "));
    }
}
