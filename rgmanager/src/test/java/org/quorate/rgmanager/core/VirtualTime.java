package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.quorate.time.Moment;
import org.quorate.time.Timeline;

/** The timeline of a test's world, with random message delays and a log of what happened. */
final class VirtualTime {
    private final RandomGenerator chance;
    private final Timeline timeline = new Timeline();
    private final List<String> story = new ArrayList<>();

    VirtualTime(RandomGenerator chance) {
        this.chance = chance;
    }

    Moment now() {
        return timeline.now();
    }

    /** What happens at the same moment happens in the order in which it was asked for. */
    void at(Moment when, Runnable action) {
        timeline.at(when, action);
    }

    void at(Duration later, Runnable action) {
        timeline.after(later, action);
    }

    /** As soon as chance will have it: after 1 ms up to the most. */
    Duration soon(int mostMillis) {
        return Duration.ofMillis(1 + chance.nextInt(mostMillis));
    }

    /** When the next message of a connection comes: soon, but not before its last one. */
    Moment afterTheLast(Moment last) {
        var earliest = now().plus(soon(3));
        return earliest.isBefore(last) ? last : earliest;
    }

    void runUntil(Moment end) {
        timeline.runBefore(end);
    }

    void say(String line) {
        story.add(Moment.START.until(now()).toMillis() + " ms " + line);
    }

    List<String> story() {
        return story;
    }
}
