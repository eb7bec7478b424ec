package org.quorate.demo;

import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Prints the demo's story: numbered chapters, their events with times, and at the end the client's waits. */
final class Narrator {
    private final PrintStream out;
    private final Map<String, Duration> waits = new LinkedHashMap<>();
    private int chapters;
    private String chapter = "";

    Narrator(PrintStream out) {
        this.out = out;
    }

    void chapter(String title) {
        chapter = title;
        out.printf("%n%d. %s%n", ++chapters, title);
    }

    void say(String sentence) {
        out.println("   " + sentence);
    }

    /** Prints an event, with its time since the start of the chapter. */
    void event(Duration after, String sentence) {
        out.printf("   %7s  %s%n", seconds(after), sentence);
    }

    void clientWaited(Duration outage) {
        waits.put(chapter, outage);
        say(outage.isZero() ? "The client noticed nothing." : "The client waited " + seconds(outage) + ".");
    }

    void transcript(String prompt, String output) {
        out.println();
        out.print((prompt + "\n" + output.stripTrailing()).indent(3));
    }

    void summary() {
        out.printf("%nHow long the client waited%n");
        waits.forEach(this::waited);
    }

    private void waited(String title, Duration outage) {
        event(outage, title);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
