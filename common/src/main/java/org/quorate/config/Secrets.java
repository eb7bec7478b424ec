package org.quorate.config;

import java.util.regex.Pattern;

/** The rule for which attributes of cluster.conf are credentials. In doubt, an attribute is one. */
public final class Secrets {
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(?!.*(script|file|path)$).*(pass|pwd|community|secret|key|.token$).*");
    /** Mount options and URLs can carry a password. */
    private static final Pattern SECRET_INSIDE = Pattern.compile("(?i)pass\\w{0,6}=|://[^/:@]++:[^/@]++@");

    private Secrets() {}

    /** Whether every value of this attribute is a credential. */
    public static boolean isSecret(String attribute) {
        return SECRET_NAME.matcher(attribute).matches();
    }

    /** Whether this value is a credential or contains one. */
    public static boolean holdsSecret(String attribute, String value) {
        // <totem token> is a time; a fence device's token is a credential.
        boolean credential = attribute.equals("token") && value.length() > 10;
        return !value.isEmpty() && (isSecret(attribute) || credential || SECRET_INSIDE.matcher(value).find());
    }
}
