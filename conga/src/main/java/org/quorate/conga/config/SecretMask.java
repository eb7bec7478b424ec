package org.quorate.conga.config;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Tokens;

/**
 * Replaces passwords with placeholders before a text goes to a browser, and restores them when it comes back.
 *
 * <p>It works on the text, so it also covers elements that are commented out. A placeholder is bound to the name of
 * its attribute: copied to another one, it stays a placeholder.
 */
public final class SecretMask {
    private static final Pattern ATTRIBUTE =
            Pattern.compile("(?<![\\w.:-])([\\w.:-]++)(\\s*+=\\s*+)(\"[^\"<]*+\"|'[^'<]*+')");
    private static final Pattern PLACEHOLDER = Pattern.compile("hidden:[0-9a-f]{12}");

    private final String key = Tokens.secret();

    public static boolean isSecret(String attribute) {
        return Secrets.isSecret(attribute);
    }

    public ConfigText hide(ConfigText config) {
        return replace(config, found -> holdsSecret(found) ? '"' + placeholder(found) + '"' : found.group(3));
    }

    /** Restores the placeholders that stand for secrets of the sources. */
    public ConfigText restore(ConfigText masked, List<ConfigText> sources) {
        var known = new HashMap<String, String>();
        secrets(sources).forEach(found -> known.put(found.group(1) + placeholder(found), found.group(3)));
        var restored = replace(masked, found -> known.getOrDefault(found.group(1) + value(found), found.group(3)));
        // After an unclosed quote, a restored value may not be recognised again. The placeholders stay then.
        return hide(restored).equals(hide(masked)) ? restored : masked;
    }

    /** Refuses a text in which a placeholder would become the password. */
    public static void requireRestored(ConfigText config) {
        if (PLACEHOLDER.matcher(config.text()).find()) {
            throw ApiException.invalid("a hidden value was changed or copied to another attribute; enter it again");
        }
    }

    /** A filter for messages of daemons and agents, which may quote a value. */
    public static UnaryOperator<String> scrubber(List<ConfigText> sources) {
        var values = secrets(sources).flatMap(found -> Stream.of(value(found), decoded(found))).distinct()
                .sorted(Comparator.comparingInt(String::length).reversed()).map(Pattern::quote).toList();
        var any = Pattern.compile("(?<!\\w)(" + String.join("|", values) + ")(?!\\w)");
        return line -> values.isEmpty() ? line : any.matcher(line).replaceAll("(hidden)");
    }

    private static String decoded(MatchResult found) {
        return new ConfigText("<a v=" + found.group(3) + "/>").parse().root().flatMap(root -> root.attribute("v"))
                .orElse(value(found));
    }

    private static Stream<MatchResult> secrets(List<ConfigText> sources) {
        return sources.stream().flatMap(one -> ATTRIBUTE.matcher(one.text()).results()).filter(SecretMask::holdsSecret);
    }

    private static boolean holdsSecret(MatchResult found) {
        String value = value(found);
        return !PLACEHOLDER.matcher(value).matches() && Secrets.holdsSecret(found.group(1), value);
    }

    private static String value(MatchResult found) {
        return found.group(3).substring(1, found.group(3).length() - 1);
    }

    private String placeholder(MatchResult found) {
        return "hidden:" + Tokens.digest(key + found.group(1) + found.group(3)).substring(0, 12);
    }

    private static ConfigText replace(ConfigText config, Function<MatchResult, String> quotedValue) {
        return new ConfigText(ATTRIBUTE.matcher(config.text()).replaceAll(found ->
                Matcher.quoteReplacement(found.group(1) + found.group(2) + quotedValue.apply(found))));
    }
}
