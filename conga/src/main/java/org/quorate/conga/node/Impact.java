package org.quorate.conga.node;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ServiceChange;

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

    /** The effect on the services alone, in a cluster that runs by this configuration. */
    static Impact of(Preview preview, ClusterConfig now) {
        return new Impact(List.of(), List.of(), preview.unknown().isEmpty() ? preview.notes()
                : List.of("The effect on services is unknown: " + preview.unknown()), preview.services().stream()
                .filter(one -> one.kind() != ServiceChange.Kind.UNTOUCHED || !one.why().isEmpty())
                .map(one -> new Service(one.service().text(), one.kind().name().toLowerCase(Locale.ROOT),
                        one.interrupts(), one.lines(id -> now.node(id).map(NodeConfig::name).orElse(""))))
                .toList());
    }

    /** Passes every message through a filter. */
    public Impact filtered(UnaryOperator<String> filter) {
        UnaryOperator<List<String>> each = lines -> lines.stream().map(filter).toList();
        return new Impact(each.apply(refusals), each.apply(dangers), each.apply(notices), services.stream()
                .map(one -> new Service(one.name(), one.kind(), one.interrupts(), each.apply(one.lines()))).toList());
    }
}
