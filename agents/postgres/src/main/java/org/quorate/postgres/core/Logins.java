package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Password;

/**
 * The rules for logins between the nodes. Each instance publishes {@link Attribute#LOGIN} before its state, and
 * withdraws it afterwards.
 */
public record Logins(ClusterView view) {
    /** An attribute has at most 1024 characters, with its name. */
    private static final int LONGEST = 900;

    /** The password for a connection to this node. A standby has the one that it has replayed. */
    public Password acceptedBy(String node) {
        String name = words(node).findFirst().orElse("");
        return Stream.of(Password.values()).filter(password -> password.name().equals(name)).findFirst()
                .orElse(Password.CURRENT);
    }

    /** The addresses that the instances have published. */
    public List<String> addresses() {
        return view.nodes().stream().flatMap(node -> words(node).skip(1)).distinct().toList();
    }

    /** This node's attribute, with as many of its first addresses as fit. */
    public ClusterView.Value own(Optional<Password> accepted, List<String> addresses) {
        var text = new StringBuilder(accepted.orElseGet(() -> acceptedBy(view.self())).name());
        addresses.forEach(address -> text.append(text.length() + address.length() < LONGEST ? " " + address : ""));
        return new ClusterView.Value(view.self(), Attribute.LOGIN, text.toString());
    }

    private Stream<String> words(String node) {
        return Stream.of(view.value(node, Attribute.LOGIN).split(" "));
    }
}
