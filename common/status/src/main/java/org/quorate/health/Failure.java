package org.quorate.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.quorate.protocol.rgmanager.ResourceFailure;

/**
 * The failure of a resource on these nodes. The other values are those of {@link ResourceFailure}. The kind is text, so
 * that luci can show that of a newer ricci.
 *
 * @param kind {@code failed}, {@code exited}, {@code timed-out} or {@code awaited}
 */
public record Failure(List<String> nodes, String resource, String action, String kind, int amount, String output) {
    /** Those of several nodes. Nodes that have failed alike share one. */
    static List<Failure> of(List<ResourceFailure> failures, Map<Integer, String> names, UnaryOperator<String> scrub) {
        var alike = new LinkedHashMap<Failure, List<String>>();
        failures.stream().filter(one -> names.containsKey(one.node())).forEach(one -> alike.computeIfAbsent(
                new Failure(List.of(), one.resource(), one.action(), textOf(one.kind()), one.amount(),
                        scrub.apply(one.output())), _ -> new ArrayList<>()).add(names.get(one.node())));
        return alike.entrySet().stream().map(one -> one.getKey().on(one.getValue())).toList();
    }

    private static String textOf(ResourceFailure.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Failure on(List<String> others) {
        return new Failure(List.copyOf(others), resource, action, kind, amount, output);
    }

    Failure withoutOutput() {
        return new Failure(nodes, resource, action, kind, amount, "");
    }

    /** Whether it is of this kind. */
    public boolean is(ResourceFailure.Kind other) {
        return kind.equals(textOf(other));
    }
}
