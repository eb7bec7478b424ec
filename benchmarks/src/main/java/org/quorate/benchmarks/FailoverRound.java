package org.quorate.benchmarks;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * One failure of a service and its recovery, as the client, the agents and the daemons' logs tell it.
 *
 * @param suite  {@code quorate} or {@code pacemaker}
 * @param fault  {@code crash}, {@code panic}, {@code untimed}, {@code move}, {@code agents}, {@code process} or
 *               {@code default}
 * @param nodes  of the cluster
 * @param token  timeout in milliseconds, or {@code default}
 * @param steps  milliseconds from the last answer until each step that is told
 * @param spoilt whether a node was to be fenced that had power
 */
record FailoverRound(String suite, String fault, int nodes, String token, Map<Step, Long> steps, boolean spoilt) {
    /** What happens on the way, in this order. */
    enum Step {
        /** Corosync alone has a line for it. */
        SILENCE_NOTICED("corosync .*A processor failed", "corosync .*A processor failed"),
        MEMBERSHIP("cmand .* epoch \\d+: .* failed", "corosync .*A new membership .* was formed"),
        FENCING_BEGAN("event .* fencing", "event .* fencing"),
        FENCED("event .* fenced", "event .* fenced"),
        TAKEN_OVER("rgmanager .* Taking over service .*",
                "pacemaker .* executing - rsc:address action:start .*"),
        ANSWERED("", "");

        private final Pattern quorate;
        private final Pattern pacemaker;

        Step(String quorate, String pacemaker) {
            this.quorate = Pattern.compile(quorate);
            this.pacemaker = Pattern.compile(pacemaker);
        }

        private boolean toldBy(String line, String suite) {
            return (suite.equals("quorate") ? quorate : pacemaker).matcher(line).lookingAt();
        }
    }

    private static final Pattern FULL = Pattern.compile("\\S+ (\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}) .*");
    private static final Pattern YEARLESS = Pattern.compile("\\S+ (\\w{3} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}) .*");
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);
    private static final DateTimeFormatter YEAR_FIRST =
            DateTimeFormatter.ofPattern("yyyy MMM d HH:mm:ss.SSS", Locale.ROOT);

    /**
     * Reads what {@code failover-beside-pacemaker.sh} noted of a round: {@code round SUITE FAULT NODES TOKEN},
     * {@code client FROM TO ...} in microseconds of the epoch, {@code event SECONDS NODE WHAT} from the agents, and log
     * lines behind the log's name.
     */
    static FailoverRound parse(List<String> lines, ZoneId zone) {
        var head = lines.getFirst().split(" ");
        var client = lines.get(1).split(" ");
        long from = Long.parseLong(client[1]);
        long to = Long.parseLong(client[2]);
        var steps = new EnumMap<Step, Long>(Step.class);
        boolean spoilt = false;
        for (var line : lines.subList(2, lines.size())) {
            long moment = micros(line, from, zone).orElse(0L);
            if (moment < from || moment > to) {
                continue;
            }
            spoilt |= line.startsWith("event ") && line.endsWith(" spoilt");
            for (var step : Step.values()) {
                if (step != Step.ANSWERED && step.toldBy(line, head[1])) {
                    steps.merge(step, TimeUnit.MICROSECONDS.toMillis(moment - from), Math::min);
                }
            }
        }
        steps.put(Step.ANSWERED, TimeUnit.MICROSECONDS.toMillis(to - from));
        return new FailoverRound(head[1], head[2], Integer.parseInt(head[3]), head[4], steps, spoilt);
    }

    private static Optional<Long> micros(String line, long near, ZoneId zone) {
        if (line.startsWith("event ")) {
            return Optional.of(Long.parseLong(line.split(" ")[1].replace(".", "")));
        }
        var full = FULL.matcher(line);
        if (full.matches()) {
            return Optional.of(micros(LocalDateTime.parse(full.group(1), DATE), zone));
        }
        var yearless = YEARLESS.matcher(line);
        if (yearless.matches()) {
            int year = Instant.ofEpochMilli(near / 1000).atZone(zone).getYear();
            var text = year + " " + yearless.group(1).replaceAll(" +", " ");
            return Optional.of(micros(LocalDateTime.parse(text, YEAR_FIRST), zone));
        }
        return Optional.empty();
    }

    private static long micros(LocalDateTime moment, ZoneId zone) {
        return TimeUnit.MILLISECONDS.toMicros(moment.atZone(zone).toInstant().toEpochMilli());
    }
}
