package org.quorate.tools.cli;

import java.util.Locale;

/** Formats output without a locale. Even {@link Locale#ROOT} loads locale data to print a number, which is slow. */
public final class Printf {
    private Printf() {}

    /** As {@link String#format}. */
    public static String format(String format, Object... values) {
        return String.format((Locale) null, format, values);
    }
}
