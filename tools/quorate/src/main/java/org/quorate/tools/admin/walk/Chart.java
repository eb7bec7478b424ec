package org.quorate.tools.admin.walk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TimeZone;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.ClockText;
import org.quorate.walk.WalkReport;

/** The timeline of a walk as a drawing: a row for each node with its steps, and for each service with its outages. */
record Chart(WalkReport report) {
    /** What a part of a row shows. A later constant is drawn over an earlier one. */
    enum Paint {
        SERVICES("services arrive", "#4c8c4a"),
        DRAIN("drain or resume", "#8a8a8a"),
        COMMAND("command", "#3b6fb6"),
        RESET("reboot or fencing", "#c77700"),
        FAILED("failed step", "#7b1fa2"),
        DOWN("service down", "#c62828");

        private final String words;
        private final String colour;

        Paint(String words, String colour) {
            this.words = words;
            this.colour = colour;
        }

        String words() {
            return words;
        }

        String colour() {
            return colour;
        }
    }

    /** A part of a row. It begins and ends at shares of the walk's time, from 0 to 1. */
    record Bar(Paint paint, double from, double to, String words) {}

    private long endMs() {
        return report.steps().stream().mapToLong(one -> Math.max(one.beganMs(), one.endedMs()))
                .reduce(Math.max(report.endedMs(), report.beganMs() + 1), Math::max);
    }

    private double share(long atMs) {
        return Math.clamp((atMs - report.beganMs()) / (double) (endMs() - report.beganMs()), 0, 1);
    }

    /** The bars by the name of their row. A service's name has its type if a node has the same. */
    SequencedMap<String, List<Bar>> rows() {
        var rows = new LinkedHashMap<String, List<Bar>>();
        report.steps().stream().filter(one -> one.beganMs() > 0).forEach(one -> rows
                .computeIfAbsent(one.step().node(), _ -> new ArrayList<>()).add(new Bar(paintOf(one),
                        share(one.beganMs()), one.endedMs() == 0 ? 1 : share(one.endedMs()), one.step().words())));
        report.byService().forEach((service, outages) -> rows.put(
                rows.containsKey(Names.shortName(service)) ? service : Names.shortName(service),
                outages.stream().filter(one -> one.millis() > 0).map(one -> new Bar(Paint.DOWN, share(one.beganMs()),
                        share(one.endedMs()), "down for " + ReportText.seconds(one.millis()))).toList()));
        return rows;
    }

    private static Paint paintOf(WalkReport.Step one) {
        return one.state() == WalkReport.State.FAILED ? Paint.FAILED : switch (one.step().kind()) {
            case MOVE, RETURN, TRY -> Paint.SERVICES;
            case DRAIN, RESUME -> Paint.DRAIN;
            case ASK, RUN -> Paint.COMMAND;
            case FENCE, CRASH, REBOOT -> Paint.RESET;
        };
    }

    /** Those that occur. */
    List<Paint> paints() {
        return rows().values().stream().flatMap(List::stream).map(Bar::paint).distinct().sorted().toList();
    }

    /** Such as "2027-01-05 02:10:00 to 02:14:55 (UTC+01:00)". */
    String span() {
        var clock = ClockText.local();
        int minutes = TimeZone.getDefault().getOffset(report.beganMs()) / 60_000;
        String began = clock.numeric(report.beganMs() / 1000);
        return began + " to " + clock.numeric(endMs() / 1000).replace(began.substring(0, began.indexOf(' ') + 1), "")
                + " (UTC" + (minutes < 0 ? "-" : "+") + twoDigits(Math.abs(minutes) / 60) + ":"
                + twoDigits(Math.abs(minutes) % 60) + ")";
    }

    private static String twoDigits(int number) {
        return (number < 10 ? "0" : "") + number;
    }
}
