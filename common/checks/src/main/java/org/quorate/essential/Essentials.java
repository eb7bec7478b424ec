package org.quorate.essential;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of an {@link EssentialsLookup}. Asking it costs no I/O.
 *
 * @param found the addresses of all hosts, and those claims of the surveyed resources that this machine lives on
 * @param node  the node that this machine is; empty if it is none
 */
public record Essentials(Map<Claim, Essential> found, Optional<String> node) {
    /** Knows only what is essential on every node by its name. */
    public static final Essentials BY_NAME = new Essentials(Map.of(), Optional.empty());

    public Essentials {
        found = Map.copyOf(found);
    }

    /** The first of a resource's claims that a node lives on. What is so on every node comes first. */
    public Optional<Essential> among(List<Claim> claims) {
        for (var claim : claims) {
            var whose = SystemNames.whose(claim);
            if (whose.isPresent()) {
                return Optional.of(new Essential(claim, whose.get(), ""));
            }
        }
        return claims.stream().filter(found::containsKey).map(found::get).findFirst();
    }
}
