package org.quorate.conga.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.config.xml.Element;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Tokens;

/**
 * Replaces {@link Secrets} with placeholders before a text goes to a browser, and restores them when it comes back.
 *
 * <p>It works on the text, so it also covers elements that are commented out. A placeholder is bound to the name of
 * its attribute: copied to another one, it stays a placeholder.
 *
 * <p>Equal stored values get equal placeholders, so that versions can be compared. Text that a user typed must
 * therefore pass through {@link #seal} before it meets {@link #hide} or a stored text; otherwise the user could test
 * guesses. For the same reason, two clusters never share a mask.
 */
public final class SecretMask {
    /** A name may end in any letter. If its value were passed over, the quotes after it would be paired wrongly. */
    private static final Pattern ATTRIBUTE =
            Pattern.compile("((?<![\\w.:-])[\\w.:-]++|\\P{ASCII})(\\s*+=\\s*+)(\"[^\"<]*+\"|'[^'<]*+')");
    private static final Pattern PLACEHOLDER = Pattern.compile("hidden:[0-9a-f]{12}");
    private static final int MOST_SEALINGS = 10;

    private final String key;
    private final Set<String> described;

    /**
     * A text in which typed secrets have random placeholders.
     *
     * @param secrets the quoted values that were taken out, for {@link #fill}
     */
    public record Sealed(ConfigText text, Map<String, String> secrets) {}

    /** A mask with a key of its own, which knows secrets by their names and values alone. */
    public SecretMask() {
        this(Tokens.secret(), Set.of());
    }

    /** The same with a secret key that outlasts the process. */
    public SecretMask(String key) {
        this(key, Set.of());
    }

    private SecretMask(String key, Set<String> described) {
        this.key = key;
        this.described = described;
    }

    /** This mask for a text whose agents describe these parameters as credentials. */
    public SecretMask with(Collection<String> parameters) {
        return new SecretMask(key, Set.copyOf(parameters));
    }

    /** Masks a stored text. */
    public ConfigText hide(ConfigText config) {
        return replace(config, found -> holdsSecret(found) ? quoted(placeholder(found)) : found.group(3));
    }

    /** Masks the secrets that a user typed, whatever their values. The result has no other secrets. */
    public Sealed seal(ConfigText typed) {
        var secrets = new HashMap<String, String>();
        var text = typed;
        // The quotes of a placeholder can close a quote that was left open, which makes another value.
        for (int round = 0; round < MOST_SEALINGS; round++) {
            var next = seal(text, secrets);
            if (next.equals(text)) {
                return new Sealed(text, secrets);
            }
            text = next;
        }
        throw ApiException.invalid("several quotes are not closed; close them and try again");
    }

    private ConfigText seal(ConfigText typed, Map<String, String> secrets) {
        return replace(typed, found -> {
            if (!holdsSecret(found)) {
                return isPlaceholder(value(found)) ? quoted(value(found)) : found.group(3);
            }
            String placeholder = randomPlaceholder();
            secrets.put(found.group(1) + placeholder, found.group(3));
            return quoted(placeholder);
        });
    }

    /** The quoted values behind the placeholders that {@link #hide} gives to a text. */
    public Map<String, String> secretsOf(ConfigText stored) {
        var secrets = new HashMap<String, String>();
        secrets(stored).forEach(found -> secrets.put(found.group(1) + placeholder(found), found.group(3)));
        return secrets;
    }

    /** Puts stored secrets back into a sealed text, such that {@link #hide} gives that text again. */
    public ConfigText restore(ConfigText sealed, Map<String, String> stored) {
        var restored = fill(sealed, stored);
        // After an unclosed quote, a restored value may not be recognised again. The placeholders stay then.
        return hide(restored).equals(sealed) ? restored : sealed;
    }

    /** Replaces the placeholders that have an entry in the secrets. */
    public static ConfigText fill(ConfigText masked, Map<String, String> secrets) {
        return replace(masked, found -> secrets.getOrDefault(found.group(1) + value(found), found.group(3)));
    }

    /** Those of the secrets whose placeholders are in the text. */
    public static Map<String, String> usedIn(ConfigText masked, Map<String, String> secrets) {
        return ATTRIBUTE.matcher(masked.text()).results().map(found -> found.group(1) + value(found))
                .filter(secrets::containsKey).distinct().collect(Collectors.toMap(one -> one, secrets::get));
    }

    /** Refuses a text in which a placeholder would become the password. */
    public static void requireRestored(ConfigText config) {
        if (PLACEHOLDER.matcher(config.text()).find()) {
            throw ApiException.invalid("a hidden value was changed or copied to another attribute; enter it again");
        }
    }

    /**
     * A masked draft in a form that may be compared with the active configuration. A secret that is still in its
     * place has its value; any other has a placeholder, and so counts as changed.
     */
    public ConfigText comparable(ConfigText masked, ConfigText active) {
        var values = new HashMap<List<String>, String>();
        var shown = Elements.descendants(hide(active).root()).iterator();
        Elements.descendants(active.root()).forEach(element -> shown.next().attributes().stream()
                .filter(one -> isPlaceholder(one.value())).forEach(one -> values.put(
                        List.of(Elements.label(element), one.name(), one.value()), element.attribute(one.name(), ""))));
        return masked.edit(edit -> Elements.descendants(edit.root()).forEach(element -> {
            for (var one : element.attributes()) {
                String stored = values.get(List.of(Elements.label(element), one.name(), one.value()));
                if (stored != null) {
                    edit.set(element, one.name(), stored);
                } else if (holdsSecret(one.name(), one.value())) {
                    // The parser has the last word: odd quotes can lead the search in the text astray.
                    edit.set(element, one.name(), randomPlaceholder());
                }
            }
        }));
    }

    /**
     * A filter for messages that may quote a stored secret. It searches for the values, so it is only for messages
     * that quote no typed text.
     */
    public UnaryOperator<String> scrubber(ConfigText stored) {
        String shown = replace(stored, found -> holdsSecret(found) ? "\"\"" : found.group(3)).text();
        var values = secrets(stored).flatMap(found -> Stream.concat(Stream.of(value(found)),
                        Secrets.quotable(found.group(1), decoded(found), shown))).distinct()
                .sorted(Comparator.comparingInt(String::length).reversed()).map(Pattern::quote).toList();
        var any = Pattern.compile("(?<!\\w)(" + String.join("|", values) + ")(?!\\w)");
        return line -> values.isEmpty() ? line : any.matcher(line).replaceAll(Secrets.HIDDEN);
    }

    /**
     * A filter for the prediction of a change, which quotes typed and stored values of resources, each after its
     * attribute's name. It ends a message at the name of a secret, and never looks for the values.
     */
    public UnaryOperator<String> truncator(List<ConfigText> stored) {
        var names = Stream.concat(described.stream(), stored.stream().flatMap(one -> one.root().children("rm"))
                .flatMap(Elements::descendants).flatMap(element -> element.attributes().stream())
                .filter(one -> holdsSecret(one.name(), one.value())).map(Element.Attribute::name))
                .distinct().map(Pattern::quote).toList();
        var any = Pattern.compile("(?i)(?<![\\w:-])(" + String.join("|", names) + ")[ =]");
        return line -> {
            var name = any.matcher(line);
            int end = Math.min(Secrets.startOfEmbedded(line),
                    !names.isEmpty() && name.find() ? name.end() : line.length());
            return end == line.length() ? line : line.substring(0, end) + Secrets.HIDDEN;
        };
    }

    private Stream<MatchResult> secrets(ConfigText config) {
        return ATTRIBUTE.matcher(config.text()).results().filter(this::holdsSecret);
    }

    private boolean holdsSecret(MatchResult found) {
        return holdsSecret(found.group(1), value(found).contains("&") ? decoded(found) : value(found));
    }

    private boolean holdsSecret(String attribute, String value) {
        return !isPlaceholder(value) && Secrets.holdsSecret(attribute, value, described);
    }

    private static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).matches();
    }

    private static String decoded(MatchResult found) {
        return new ConfigText("<a v=" + found.group(3) + "/>").parse().root().flatMap(root -> root.attribute("v"))
                .orElse(value(found));
    }

    private static String value(MatchResult found) {
        return found.group(3).substring(1, found.group(3).length() - 1);
    }

    private static String quoted(String placeholder) {
        return '"' + placeholder + '"';
    }

    private String placeholder(MatchResult found) {
        return placeholder(key + found.group(1) + found.group(3));
    }

    private static String randomPlaceholder() {
        return placeholder(Tokens.secret());
    }

    private static String placeholder(String source) {
        return "hidden:" + Tokens.digest(source).substring(0, 12);
    }

    private static ConfigText replace(ConfigText config, Function<MatchResult, String> quotedValue) {
        return new ConfigText(ATTRIBUTE.matcher(config.text()).replaceAll(found ->
                Matcher.quoteReplacement(found.group(1) + found.group(2) + quotedValue.apply(found))));
    }
}
