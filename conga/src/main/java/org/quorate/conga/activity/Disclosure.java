package org.quorate.conga.activity;

import java.util.function.UnaryOperator;

/**
 * How much a reader may see of the texts that only root sees on a node: the errors of agents, and who gave an order.
 *
 * @param details  whether the reader may read the logs, which have the same texts
 * @param scrubber removes the passwords of cluster.conf
 */
public record Disclosure(boolean details, UnaryOperator<String> scrubber) {
    /** Such a text without passwords, or nothing. */
    String of(String text) {
        return details && !text.isEmpty() ? scrubber.apply(text) : "";
    }
}
