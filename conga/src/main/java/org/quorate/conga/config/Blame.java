package org.quorate.conga.config;

import java.util.ArrayList;
import java.util.List;

/** Finds the version that last changed each line of a configuration. It is given the versions, oldest first. */
public final class Blame {

    /** The lines of the version that was added last. */
    private List<Line> lines = List.of();

    /** A line, and the version since which it is unchanged. */
    public record Line(int version, String text) {}

    public void add(int version, ConfigText config) {
        var next = new ArrayList<Line>();
        int done = 0;
        var before = lines.stream().map(Line::text).toList();
        for (var delta : ConfigText.compare(before, config.text().lines().toList()).getDeltas()) {
            next.addAll(lines.subList(done, delta.getSource().getPosition()));
            delta.getTarget().getLines().forEach(text -> next.add(new Line(version, text)));
            done = delta.getSource().getPosition() + delta.getSource().size();
        }
        next.addAll(lines.subList(done, lines.size()));
        lines = List.copyOf(next);
    }

    public List<Line> lines() {
        return lines;
    }
}
