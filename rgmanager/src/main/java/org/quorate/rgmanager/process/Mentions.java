package org.quorate.rgmanager.process;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/**
 * The names in a resource's attributes and in the text of its script. They only narrow the search for its pid files
 * and units, so that nothing is blamed on it which has ended at the same moment by chance.
 */
record Mentions(Set<String> words) {
    private static final String READ = "[ -f \"$0\" ] && exec head -c 262144 \"$0\"";
    private static final Pattern WORD = Pattern.compile("[\\w./@+-]+");
    private static final Pattern PID_FILE = Pattern.compile("/.*[./]pid");
    private static final String PARAMETER = "OCF_RESKEY_";

    static Mentions of(RunAgent call) throws IOException, InterruptedException {
        String file = call.type().equals("script") ? call.environment().getOrDefault(PARAMETER + "file", "") : "";
        var attributes = call.environment().keySet().stream().filter(name -> name.startsWith(PARAMETER))
                .map(call.environment()::get);
        var texts = Stream.of(call.name(), file.startsWith("/") ? ShellQuery.ask(READ, List.of(file)) : "");
        return new Mentions(Stream.concat(attributes, texts).flatMap(text -> WORD.matcher(text).results())
                .map(MatchResult::group).flatMap(word -> Stream.of(word, stemOf(word))).filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Such as {@code app} of {@code /etc/init.d/app.sh}, {@code app@1.service} and {@code app.pid}. */
    private static String stemOf(String word) {
        String name = word.substring(word.lastIndexOf('/') + 1);
        int at = name.indexOf('@');
        int end = at >= 0 ? at : name.lastIndexOf('.');
        return end < 0 ? name : name.substring(0, end);
    }

    /** Whether the name of a file or unit occurs, without its suffix and its instance. */
    boolean include(String name) {
        return words.contains(stemOf(name));
    }

    /** The absolute paths that look like those of pid files. */
    Stream<String> pidFiles() {
        return words.stream().filter(word -> word.endsWith("pid") && PID_FILE.matcher(word).matches());
    }
}
