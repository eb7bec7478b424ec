package org.quorate.config;

import java.util.Set;
import java.util.regex.Pattern;

/** The rule for which attributes of cluster.conf are credentials. In doubt, an attribute is one. */
public final class Secrets {
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(?!.*(script|file|path)$).*(pass|pwd|community|secret|key|.token$|_kg$).*");
    /** Mount options and URLs can carry a password. */
    private static final Pattern SECRET_INSIDE =
            Pattern.compile("(?i)pass\\w{0,6}=|secrets=|password +=|_(key|token|secret) *=|://[^/:@]++:[^/@]++@");
    private static final Pattern SECRET_SUMMARY =
            Pattern.compile("(?i)\\b(password|passphrase|secret|token|key|credentials?|community)\\b");
    /** Words of a summary that is only about a credential: where it is kept, or how it is used. */
    private static final Pattern INDIRECT_SUMMARY =
            Pattern.compile("(?i)\\b(path|file|script|directory|url|method|name of|key.value)\\b");
    /** They identify an element or a node, even where an agent calls them a key. */
    private static final Pattern PUBLIC_NAME = Pattern.compile("(?i)name|plug|port|nodename|.*(script|file|path)");

    private Secrets() {}

    /** Whether every value of this attribute is a credential. */
    public static boolean isSecret(String attribute) {
        return SECRET_NAME.matcher(attribute).matches();
    }

    /** The same for an agent's parameter. Metadata has no flag for credentials, so its type and summary decide. */
    public static boolean isSecret(String parameter, String type, String summary) {
        return isSecret(parameter) || type.equals("password") || type.equals("string")
                && !PUBLIC_NAME.matcher(parameter).matches() && SECRET_SUMMARY.matcher(summary).find()
                && !INDIRECT_SUMMARY.matcher(summary).find();
    }

    /**
     * Whether this value is a credential or contains one.
     *
     * @param described the parameters that are credentials according to their agents' metadata
     */
    public static boolean holdsSecret(String attribute, String value, Set<String> described) {
        // <totem token> is a time; a fence device's token is a credential.
        boolean credential = attribute.equals("token")
                ? value.length() > 10 || described.contains(attribute) && !value.matches("\\d+")
                : described.contains(attribute);
        return !value.isEmpty() && (isSecret(attribute) || credential || SECRET_INSIDE.matcher(value).find());
    }

    /** Where the first password of a mount option or URL begins in a text, or else the text's length. */
    public static int startOfEmbedded(String text) {
        var found = SECRET_INSIDE.matcher(text);
        return found.find() ? found.start() : text.length();
    }
}
