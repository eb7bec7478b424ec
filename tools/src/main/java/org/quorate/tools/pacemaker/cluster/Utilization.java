package org.quorate.tools.pacemaker.cluster;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.tools.pacemaker.cib.Cib;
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
                    .ifPresent(amount -> amounts.put(name.replaceAll("[\\s\\h=]", "_"), amount));
        }
        return amounts;
    }

    /** As an attribute's value. */
    public static String text(Map<String, Long> amounts) {
        return amounts.entrySet().stream().map(amount -> amount.getKey() + "=" + amount.getValue())
                .collect(Collectors.joining(" "));
    }
}
