package org.quorate.conga.node;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The predicted effect of a new cluster.conf.
 *
 * @param refusals reasons why members would not accept it
 * @param dangers  reasons why it is refused unless forced, such as loss of quorum
 * @param services the services that it touches
 */
public record Impact(List<String> refusals, List<String> dangers, List<String> notices, List<Service> services) {
    /** The effect on one service; the kind is that of {@code ServiceChange}, in lower case. */
    public record Service(String name, String kind, boolean interrupts, List<String> lines) {}

    /** No effect on anything that runs. */
    public static Impact none(String... notices) {
        return new Impact(List.of(), List.of(), List.of(notices), List.of());
    }

    /** Passes every message through a filter. */
    public Impact filtered(UnaryOperator<String> filter) {
        UnaryOperator<List<String>> each = lines -> lines.stream().map(filter).toList();
        return new Impact(each.apply(refusals), each.apply(dangers), each.apply(notices), services.stream()
                .map(one -> new Service(one.name(), one.kind(), one.interrupts(), each.apply(one.lines()))).toList());
    }
}
