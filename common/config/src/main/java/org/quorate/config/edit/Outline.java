package org.quorate.config.edit;

/** The signs of an outline: the cluster.conf that ordinary users see, which must never be applied. */
public final class Outline {
    /** The attribute that its root element has. */
    public static final String ATTRIBUTE = "outline";
    /** The way to the real file. */
    public static final String REMEDY = "run 'quorate config show' as root";

    private static final String PREFIX = "hidden-";

    private Outline() {}

    /** The text that replaces a value. */
    public static String placeholder(int number) {
        return PREFIX + number;
    }

    /** Whether a value has the form of a placeholder. */
    public static boolean isPlaceholder(String value) {
        return value.startsWith(PREFIX) && value.matches(PREFIX + "[1-9][0-9]*");
    }
}
