package org.quorate.daemon;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * The text of a log entry. Logback's pattern layout would cost each daemon some 200 classes.
 *
 * @param daemon the name in each line
 */
record LogFormat(String daemon) {
    /** As date(1) prints them in the locale C, with which scripts compare {@link ClassicLines}. */
    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    byte[] encode(ILoggingEvent event) {
        var time = LocalDateTime.ofInstant(event.getInstant(), ZoneId.systemDefault());
        var clock = String.join(":", pad(time.getHour(), 2), pad(time.getMinute(), 2), pad(time.getSecond(), 2));
        var prefix = ClassicLines.isOne(event)
                ? String.join(" ", MONTHS.get(time.getMonthValue() - 1), pad(time.getDayOfMonth(), 2), clock, daemon)
                : String.join(" ", time.toLocalDate().toString(), clock + "." + pad(time.getNano() / 1_000_000, 3),
                        daemon, (event.getLevel() + " ").substring(0, 5));
        var trace = event.getThrowableProxy() == null ? "" : ThrowableProxyUtil.asString(event.getThrowableProxy());
        return (prefix + " " + event.getFormattedMessage() + "\n" + trace).getBytes(StandardCharsets.UTF_8);
    }

    private static String pad(int number, int width) {
        var digits = Integer.toString(number);
        return "0".repeat(width - digits.length()) + digits;
    }
}
