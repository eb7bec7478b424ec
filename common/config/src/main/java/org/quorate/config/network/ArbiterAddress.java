package org.quorate.config.network;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The place of an arbiter.
 *
 * @param host a name or an address, without brackets
 * @param port its TCP port
 */
public record ArbiterAddress(String host, int port) {
    /** The port unless another is named. */
    public static final int DEFAULT_PORT = 5420;
    /** The highest port. */
    public static final int MAX_PORT = 65535;
    private static final Pattern FORM =
            Pattern.compile("(?:(\\w[\\w.-]*)|\\[([\\p{XDigit}.]*:[\\p{XDigit}:.]+)])(?::(\\d{1,5}))?");

    /** Reads {@code HOST[:PORT]}, where an IPv6 address stands in brackets. */
    public static Optional<ArbiterAddress> parse(String text) {
        var parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
        return port < 1 || port > MAX_PORT ? Optional.empty()
                : Optional.of(new ArbiterAddress(parts.group(1) == null ? parts.group(2) : parts.group(1), port));
    }

    /** The shortest text that {@link #parse} reads back. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + (port == DEFAULT_PORT ? "" : ":" + port);
    }
}
