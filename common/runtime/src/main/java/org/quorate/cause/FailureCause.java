package org.quorate.cause;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cause.LineSorter.Kind;

/**
 * The lines of a program's output that say why it has failed. Its last line seldom does: usage hints, warnings and
 * clean-up follow the error.
 *
 * <p>Time stamps, log prefixes and colours are left out, so the same failure gives the same text each time.
 */
public final class FailureCause {
    /** The most characters of {@link #text}, which is sent to all members with each decision. */
    public static final int LONGEST = 500;

    /** mount(8) prints two lines, and the agent adds one. */
    private static final int MOST_LINES = 3;
    private static final String BETWEEN = " / ";
    private static final String ONLY_USAGE = "it printed only its usage, so it may not know this action or an option";

    /** All lines that bear on the failure, each once. */
    private final List<Line> lines;
    private final UnaryOperator<String> withoutSecrets;

    private record Line(int number, Kind kind, OutputLine printed, String shown) {
        boolean is(Kind... kinds) {
            return List.of(kinds).contains(kind);
        }
    }

    private FailureCause(List<Line> lines, UnaryOperator<String> withoutSecrets) {
        this.lines = lines;
        this.withoutSecrets = withoutSecrets;
    }

    /** Reads the output of a program that was given no secret. */
    public static FailureCause of(String output) {
        return of(output, UnaryOperator.identity());
    }

    /**
     * Reads an output of whole lines, in linear time.
     *
     * @param withoutSecrets hides the secrets in a line; it is applied before anything is cut
     */
    public static FailureCause of(String output, UnaryOperator<String> withoutSecrets) {
        var sorter = new LineSorter();
        var all = new ArrayList<Line>();
        for (var line : output.lines().map(OutputLine::of).toList()) {
            var kind = sorter.kindOf(line);
            String shown = kind == Kind.NOISE ? "" : kind == Kind.USAGE ? ONLY_USAGE : line.shown(withoutSecrets);
            if (!shown.isEmpty()) {
                all.add(new Line(all.size(), kind, line, shown));
            }
        }
        Set<String> seen = new HashSet<>();
        return new FailureCause(relevant(withoutBanner(all)).filter(line -> seen.add(line.shown())).toList(),
                withoutSecrets);
    }

    /** A line without the escape sequences of a terminal. */
    public static String withoutColours(String line) {
        return OutputLine.withoutColours(line);
    }

    /** A server's banner can say anything, but it comes before the refusal by ssh or sudo. */
    private static List<Line> withoutBanner(List<Line> all) {
        int refusal = only(all, Kind.LOGIN).mapToInt(Line::number).max().orElse(0);
        return all.stream().filter(line -> line.number() >= refusal || line.is(Kind.REASON, Kind.LOGIN, Kind.ERROR))
                .toList();
    }

    private static Stream<Line> relevant(List<Line> all) {
        var reason = only(all, Kind.REASON).findFirst();
        if (reason.isPresent()) {
            // A reason such as "[findif] failed" is explained by the error just before it.
            return Stream.concat(only(all, Kind.REASON), only(all, Kind.LOGIN, Kind.ERROR, Kind.COMPLAINT)
                    .filter(line -> line.number() == reason.get().number() - 1));
        } else if (only(all, Kind.LOGIN, Kind.ERROR).findAny().isPresent()) {
            return only(all, Kind.LOGIN, Kind.ERROR, Kind.COMPLAINT);
        } else if (only(all, Kind.COMPLAINT, Kind.PLAIN).findAny().isPresent()) {
            return only(all, Kind.COMPLAINT, Kind.PLAIN);
        }
        return only(all, only(all, Kind.USAGE).findAny().isPresent() ? Kind.USAGE : Kind.WARNING);
    }

    private static Stream<Line> only(List<Line> all, Kind... kinds) {
        return all.stream().filter(line -> line.is(kinds));
    }

    /** Whether the program has said nothing of use. */
    public boolean isEmpty() {
        return lines.isEmpty();
    }

    /** The cause as one line of at most {@link #LONGEST} characters, without control characters; it may be empty. */
    public String text() {
        var chosen = new ArrayList<Line>();
        for (var kind : Kind.values()) {
            chosen.addAll(best(only(lines, kind).toList(), MOST_LINES - chosen.size()));
        }
        int room = (LONGEST + BETWEEN.length()) / Math.max(1, chosen.size()) - BETWEEN.length();
        return chosen.stream()
                .sorted(Comparator.comparing((Line line) -> !line.is(Kind.REASON)).thenComparing(Line::number))
                .map(line -> OutputLine.shortened(line.shown(), room)).collect(Collectors.joining(BETWEEN));
    }

    /** The {@link #text}, or another one if it is empty. */
    public String textOr(String otherwise) {
        return isEmpty() ? otherwise : text();
    }

    /** Of many errors, the first are the cause and the last is the result. Of other lines, the last are nearest. */
    private static List<Line> best(List<Line> alike, int most) {
        if (alike.size() <= most) {
            return alike;
        } else if (most < 2 || alike.getFirst().is(Kind.PLAIN, Kind.WARNING)) {
            return alike.subList(alike.size() - most, alike.size());
        }
        return Stream.concat(alike.stream().limit(most - 1), Stream.of(alike.getLast())).toList();
    }

    /** The text and a remedy as sentences, without a full stop at the end. */
    String with(Optional<String> remedy) {
        String text = text();
        return remedy.map(advice -> text.isEmpty() ? advice : text + (text.endsWith(".") ? " " : ". ") + advice)
                .orElse(text);
    }

    /** The first match in the lines as they were printed. A part of it must pass {@link #quote} to be shown. */
    Optional<MatchResult> find(Pattern words) {
        return lines.stream().flatMap(line -> words.matcher(line.printed().readable()).results().limit(1)).findFirst();
    }

    boolean says(Pattern words) {
        return find(words).isPresent();
    }

    String quote(String printed) {
        return withoutSecrets.apply(printed);
    }
}
