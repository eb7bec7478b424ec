package org.quorate.tools.admin.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agents.SecretParameters;
import org.quorate.config.Secrets;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.XmlText;
import org.quorate.system.Paths;

/** Removes credentials from a report: by attribute name in configurations, and by value in every other text. */
public final class Redaction {
    private static final String HIDDEN = Secrets.HIDDEN;
    private static final Pattern ATTRIBUTE =
            Pattern.compile("([\\w.:-]++|\\P{ASCII})\\s*+=\\s*+(\"[^\"<]*+\"|'[^'<]*+')");
    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?<![\\w-])([\\w-]++)=(?=(\"[^\"\n]*+\"|'[^'\n]*+'|\\S{1,1000}+))");
    private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/:@\\s]++:)[^/@\\s]++@");

    /** Longest first, because one may contain another. */
    private final SortedSet<String> secrets =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    private final Set<String> described = new HashSet<>();
    private final Function<String, Set<String>> secretParameters;

    /** Removes the secrets of a cluster.conf from texts. */
    public static UnaryOperator<String> of(Paths paths, byte[] configuration) {
        var redaction = new Redaction(SecretParameters.of(paths)::in);
        redaction.learn(configuration);
        return text -> redaction.text(text.getBytes(UTF_8));
    }

    /** The function gives the parameters that the agents of a configuration describe as credentials. */
    Redaction(Function<String, Set<String>> secretParameters) {
        this.secretParameters = secretParameters;
    }

    /** Remembers the credentials in a cluster.conf, both as written and as an agent gets them. */
    void learn(byte[] configuration) {
        String text = XmlText.readable(configuration);
        described.addAll(secretParameters.apply(text));
        String shown = withoutSecretAttributes(text);
        ATTRIBUTE.matcher(text).results().filter(this::isSecret).forEach(found -> {
            secrets.add(value(found));
            ClusterFile.parse(("<a v=" + found.group(2) + "/>").getBytes(UTF_8)).root()
                    .flatMap(root -> root.attribute("v")).stream()
                    .flatMap(value -> Secrets.quotable(found.group(1), value, shown)).forEach(secrets::add);
        });
        secrets.removeIf(String::isBlank);
    }

    /** A cluster.conf without credentials and comments, with its line numbers unchanged. */
    String configuration(byte[] bytes) {
        if (ClusterFile.parse(bytes).root().isEmpty()) {
            return "Left out: the file is not well-formed, so its passwords cannot be found.\n";
        }
        return withoutKnownSecrets(withoutSecretAttributes(XmlText.readable(bytes)));
    }

    private String withoutSecretAttributes(String configuration) {
        String text = COMMENT.matcher(configuration)
                .replaceAll(comment -> "<!-- " + HIDDEN + comment.group().replaceAll("[^\n]", "") + " -->");
        return ATTRIBUTE.matcher(text).replaceAll(found ->
                Matcher.quoteReplacement(isSecret(found) ? found.group(1) + "=\"" + HIDDEN + '"' : found.group()));
    }

    /** A log, a settings file or a command's output, without credentials. */
    String text(byte[] bytes) {
        String text = withoutKnownSecrets(new String(bytes, UTF_8));
        var result = new StringBuilder();
        int copied = 0;
        for (var found = ASSIGNMENT.matcher(text); found.find();) {
            if (found.start() >= copied && Secrets.isAssigned(found.group(1), found.group(2), described)) {
                result.append(text, copied, found.end()).append(HIDDEN);
                copied = found.end(2);
            }
        }
        return URL_PASSWORD.matcher(result.append(text, copied, text.length())).replaceAll("$1" + HIDDEN + "@");
    }

    private String withoutKnownSecrets(String text) {
        for (String secret : secrets) {
            // A short value, such as a SCSI reservation key, also occurs inside unrelated words and numbers.
            text = secret.length() >= 4 ? text.replace(secret, HIDDEN)
                    : text.replaceAll("(?<!\\S)" + Pattern.quote(secret) + "(?!\\S)", HIDDEN);
        }
        return text;
    }

    private boolean isSecret(MatchResult attribute) {
        return Secrets.holdsSecret(attribute.group(1), value(attribute), described);
    }

    private static String value(MatchResult attribute) {
        return attribute.group(2).substring(1, attribute.group(2).length() - 1);
    }
}
