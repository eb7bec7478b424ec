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
        utilization.all().forEach((name, value) -> {
            if (!name.isEmpty() && value.strip().matches("0*[1-9][0-9]{0,9}")) {
                amounts.put(name.replaceAll("[\\s\\h=]", "_"), Long.parseLong(value.strip()));
            }
        });
        return amounts;
    }

    /** As an attribute's value. */
    public static String text(Map<String, Long> amounts) {
        return amounts.entrySet().stream().map(amount -> amount.getKey() + "=" + amount.getValue())
                .collect(Collectors.joining(" "));
    }
}
