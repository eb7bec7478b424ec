package org.quorate.config.postgres;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last word of a node's stored watermark: a time at which the WAL of its copy was still growing. It dates a copy
 * that has no instance. It is only shown, since it comes from that node's clock.
 */
public final class WatermarkDate {
    private static final Pattern FORM = Pattern.compile("2 .* ([0-9-]{10}T[0-9:]{8}Z)");

    private WatermarkDate() {}

    /** The attribute of a node that has its watermark for this resource. */
    public static String attribute(String resource) {
        return "postgres-" + resource + "-watermark";
    }

    /** The word for this time. */
    public static String of(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** The word in an attribute's text. Format 1 has none. */
    public static Optional<String> in(String watermark) {
        return Optional.of(FORM.matcher(watermark)).filter(Matcher::matches).map(form -> form.group(1));
    }
}
