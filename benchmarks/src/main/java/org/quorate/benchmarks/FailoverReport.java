package org.quorate.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.benchmarks.FailoverRound.Step;

/** Tables of failovers: both suites beside each other, and where the time of a node's crash goes. */
final class FailoverReport {
    private FailoverReport() { }

    /** One row: what was measured, by suite. */
    private record Setting(String fault, int nodes, String token) {
        static final Comparator<Setting> ORDER = Comparator.comparing(Setting::fault)
                .thenComparing(Setting::nodes).thenComparing(setting -> setting.token().length())
                .thenComparing(Setting::token);
    }

    /** {@code FailoverReport FOLDER [rows]} prints the tables, or {@link #rows}, of a file for each round. */
    public static void main(String[] words) throws IOException {
        var rounds = new ArrayList<FailoverRound>();
        try (var files = Files.list(Path.of(words[0]))) {
            for (var file : files.sorted().toList()) {
                rounds.add(FailoverRound.parse(Files.readAllLines(file), ZoneId.systemDefault()));
            }
        }
        (words.length > 1 ? rows(rounds) : of(rounds)).forEach(System.out::println);
    }

    /** The outages for scripts: {@code SUITE FAULT NODES TOKEN MEDIAN LEAST GREATEST}, in milliseconds. */
    static List<String> rows(List<FailoverRound> rounds) {
        return rounds.stream().filter(r -> !r.spoilt()).collect(Collectors.groupingBy(
                        r -> r.suite() + " " + r.fault() + " " + r.nodes() + " " + r.token(), TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), FailoverReport::outage)))
                .entrySet().stream().map(row -> String.format(Locale.ROOT, "%s %.0f %d %d", row.getKey(),
                        row.getValue().median(), row.getValue().least(), row.getValue().greatest())).toList();
    }

    static List<String> of(List<FailoverRound> rounds) {
        var lines = new ArrayList<String>();
        long spoilt = rounds.stream().filter(FailoverRound::spoilt).count();
        if (spoilt > 0) {
            lines.add("Left out: " + spoilt + " rounds in which a node with power was to be fenced");
        }
        Map<Setting, List<FailoverRound>> settings = rounds.stream().filter(r -> !r.spoilt()).collect(
                Collectors.groupingBy(r -> new Setting(r.fault(), r.nodes(), r.token()),
                        () -> new TreeMap<>(Setting.ORDER), Collectors.toList()));
        lines.add("From the last answer to the next, ms: median (least to greatest) [rounds]");
        lines.add(String.format(Locale.ROOT, "  %-8s %5s %7s  %-28s %-28s %s", "fault", "nodes", "token", "quorate",
                "pacemaker", "ratio"));
        settings.forEach((setting, all) -> lines.add(compared(setting, of(all, "quorate"), of(all, "pacemaker"))));
        lines.add("Where the time goes when a node dies, ms, medians");
        lines.add(String.format(Locale.ROOT, "  %-8s %5s %7s  %-10s %8s %11s %9s %6s %10s %8s", "fault", "nodes",
                "token", "suite", "noticed", "membership", "to agent", "agent", "take-over", "agents"));
        settings.forEach((setting, all) -> {
            for (var suite : List.of("quorate", "pacemaker")) {
                if (of(all, suite).stream().anyMatch(round -> round.steps().containsKey(Step.FENCED))) {
                    lines.add(phases(setting, suite, of(all, suite)));
                }
            }
        });
        return lines;
    }

    private static List<FailoverRound> of(List<FailoverRound> rounds, String suite) {
        return rounds.stream().filter(r -> r.suite().equals(suite)).toList();
    }

    private static String compared(Setting setting, List<FailoverRound> quorate, List<FailoverRound> pacemaker) {
        String ratio = quorate.isEmpty() || pacemaker.isEmpty() ? "-"
                : String.format(Locale.ROOT, "%.2f", outage(quorate).median() / outage(pacemaker).median());
        return String.format(Locale.ROOT, "  %-8s %5d %7s  %-28s %-28s %s", setting.fault(), setting.nodes(),
                setting.token(), cell(quorate), cell(pacemaker), ratio);
    }

    private static String cell(List<FailoverRound> rounds) {
        return rounds.isEmpty() ? "-" : outage(rounds) + " [" + rounds.size() + "]";
    }

    private static Spread outage(List<FailoverRound> rounds) {
        return Spread.of(rounds.stream().map(r -> r.steps().get(Step.ANSWERED)).toList());
    }

    /** The time that each step took after the one before it. */
    private static String phases(Setting setting, String suite, List<FailoverRound> rounds) {
        var line = new StringBuilder(String.format(Locale.ROOT, "  %-8s %5d %7s  %-10s", setting.fault(),
                setting.nodes(), setting.token(), suite));
        int[] widths = {8, 11, 9, 6, 10, 8};
        for (var step : Step.values()) {
            var took = rounds.stream().filter(r -> r.steps().containsKey(step)).map(r -> r.steps().get(step)
                    - before(r, step)).toList();
            line.append(String.format(Locale.ROOT, " %" + widths[step.ordinal()] + "s",
                    took.isEmpty() ? "-" : String.format(Locale.ROOT, "%.0f", Spread.of(took).median())));
        }
        return line.toString();
    }

    private static long before(FailoverRound round, Step step) {
        for (int i = step.ordinal() - 1; i >= 0; i--) {
            var earlier = round.steps().get(Step.values()[i]);
            if (earlier != null) {
                return earlier;
            }
        }
        return 0;
    }
}
