package org.quorate.config.placement;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;

/**
 * A {@code check}: a command that runs on every node, and sets the node attribute of its name.
 *
 * @param program a command line for {@code sh}; exit code 0 passes
 * @param tko     how many runs in a row must fail before a node that passed fails
 */
public record CheckConfig(String name, String program, Duration interval, int tko) {
    private static final int INTERVAL_SECONDS = 2;
    private static final int TKO = 3;

    /** The checks that have a name and a program; of two with one name, the first. */
    public static List<CheckConfig> allOf(Element cluster) {
        var byName = new LinkedHashMap<String, CheckConfig>();
        cluster.children("rm").flatMap(rm -> rm.children("check")).map(CheckConfig::of)
                .filter(check -> !check.name().isEmpty() && !check.program().isBlank())
                .forEach(check -> byName.putIfAbsent(check.name(), check));
        return List.copyOf(byName.values());
    }

    private static CheckConfig of(Element check) {
        return new CheckConfig(check.attribute("name", ""), check.attribute("program", ""),
                Duration.ofSeconds(positive(check, "interval", INTERVAL_SECONDS)), positive(check, "tko", TKO));
    }

    private static int positive(Element check, String attribute, int otherwise) {
        return check.attribute(attribute).map(LeadingNumber::of).filter(number -> number > 0).orElse(otherwise);
    }
}
