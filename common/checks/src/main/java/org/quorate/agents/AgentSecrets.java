package org.quorate.agents;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.config.Secrets;

/** The credentials among the attributes that a resource agent is given. */
public final class AgentSecrets {
    /** In an agent's environment, the names of the variables whose values come from files, with blanks between. */
    public static final String FROM_FILES = "QUORATE_FROM_FILES";
    private static final String ATTRIBUTE = "OCF_RESKEY_";

    private AgentSecrets() {}

    /** A filter that hides them in a line of the agent's output, but not inside a longer word. */
    public static UnaryOperator<String> hiding(Map<String, String> environment) {
        var fromFiles = List.of(environment.getOrDefault(FROM_FILES, "").split(" "));
        String values = environment.entrySet().stream()
                .filter(one -> one.getKey().startsWith(ATTRIBUTE) && !one.getValue().isBlank())
                .filter(one -> Secrets.isSecret(one.getKey().substring(ATTRIBUTE.length()))
                        || fromFiles.contains(one.getKey())
                        || Secrets.startOfEmbedded(one.getValue()) < one.getValue().length())
                .map(Map.Entry::getValue).sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote).collect(Collectors.joining("|"));
        if (values.isEmpty()) {
            return UnaryOperator.identity();
        }
        var any = Pattern.compile("(?<!\\w)(?:" + values + ")(?!\\w)");
        return line -> any.matcher(line).replaceAll(Secrets.HIDDEN);
    }
}
