package org.quorate.config;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rule for which values of cluster.conf are credentials, or may contain one. In doubt, a value does. */
public final class Secrets {
    /** Stands for a secret in a message. */
    public static final String HIDDEN = "(hidden)";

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
     * Whether this value is a credential or may contain one, as a command line does.
     *
     * @param described the parameters that are credentials according to their agents' metadata
     */
    public static boolean holdsSecret(String attribute, String value, Set<String> described) {
        return isCredential(attribute, value, described) || !CommandLines.isHarmless(attribute, value);
    }

    /** The same for {@code name=value} in a log or a settings file, where most names are no agent's parameters. */
    public static boolean isAssigned(String name, String value, Set<String> described) {
        return isCredential(name, value, described)
                || CommandLines.isNamed(name) && !CommandLines.isHarmless(name, value.replaceAll("^[\"']|[\"']$", ""));
    }

    private static boolean isCredential(String attribute, String value, Set<String> described) {
        // <totem token> is a time; a fence device's token is a credential.
        boolean credential = attribute.equals("token")
                ? value.length() > 10 || described.contains(attribute) && !value.matches("\\d+")
                : described.contains(attribute);
        return !value.isEmpty() && (isSecret(attribute) || credential || SECRET_INSIDE.matcher(value).find());
    }

    /**
     * The texts to remove from messages for a value that {@linkplain #holdsSecret holds a secret}: itself, and the
     * parts of a command line that a program may quote.
     *
     * @param shown the configuration without its secrets; a part that it has is none
     */
    public static Stream<String> quotable(String attribute, String value, String shown) {
        var parts = CommandLines.isHarmless(attribute, value) ? Stream.<String>empty()
                : CommandLines.parts(attribute, value).filter(part -> !part.isBlank() && !shown.contains(part));
        return Stream.concat(Stream.of(value), parts).distinct();
    }

    /** A value for a message. */
    public static String shown(String attribute, String value) {
        return holdsSecret(attribute, value, Set.of()) ? HIDDEN : value;
    }

    /** A command line for a message: all of a harmless one, or else only its program. */
    public static String command(String line) {
        if (!holdsSecret("program", line, Set.of())) {
            return line;
        }
        String program = line.strip().split("\\s", 2)[0];
        return holdsSecret("program", program, Set.of()) ? HIDDEN : program + " " + HIDDEN;
    }

    /** Where the first password of a mount option or URL begins in a text, or else the text's length. */
    public static int startOfEmbedded(String text) {
        var found = SECRET_INSIDE.matcher(text);
        return found.find() ? found.start() : text.length();
    }
}
