package org.quorate.config.resource;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/** What a health check asks: the value of {@value #ATTRIBUTE}. It may hold a credential, so no message quotes it. */
public sealed interface HealthTarget {
    /** The attribute of a resource. */
    String ATTRIBUTE = "__health";
    /** The attribute with the time limit of one attempt. */
    String TIMEOUT = "__health_timeout";
    /** The forms, for a message. */
    String FORMS = "http://HOST[:PORT]/PATH, https://HOST[:PORT]/PATH, tcp://HOST:PORT, or a program's absolute path";

    /** It passes with a status from 200 to 399. */
    record Web(URI address) implements HealthTarget {}

    /** It passes if a connection is accepted. */
    record Port(String host, int port) implements HealthTarget {}

    /** It passes with the exit status 0. The path may be followed by arguments, as sh reads them. */
    record Program(String command) implements HealthTarget {
        /** The path without the arguments. */
        public String path() {
            return command.split("[\\s;&|<>]", 2)[0];
        }
    }

    /** Whether it may ask this IP address. Any name but {@code localhost} may stand for it. */
    default boolean mayAsk(String address) {
        return switch (this) {
            case Web(var url) -> mayBe(url.getHost(), address);
            case Port(var host, _) -> mayBe(host, address);
            case Program(var command) -> command.contains(address);
        };
    }

    private static boolean mayBe(String host, String address) {
        return host.equals(address) || !host.matches("(?i)[\\d.]+|\\[::1]|localhost");
    }

    /** Empty if the text has none of the {@link #FORMS}. */
    static Optional<HealthTarget> parse(String value) {
        String text = value.strip();
        if (text.startsWith("/")) {
            return Optional.of(new Program(text));
        }
        try {
            return of(new URI(new URI(text).toASCIIString()));
        } catch (URISyntaxException noAddress) {
            return Optional.empty();
        }
    }

    private static Optional<HealthTarget> of(URI address) {
        if (address.getScheme() == null || address.getHost() == null || address.getUserInfo() != null
                || address.getPort() == 0 || address.getPort() > 65_535) {
            return Optional.empty();
        }
        return switch (address.getScheme().toLowerCase(Locale.ROOT)) {
            case "http", "https" -> Optional.of(new Web(address));
            case "tcp" -> address.getPort() > 0 && address.getPath().length() <= 1
                    ? Optional.of(new Port(address.getHost(), address.getPort())) : Optional.empty();
            default -> Optional.empty();
        };
    }
}
