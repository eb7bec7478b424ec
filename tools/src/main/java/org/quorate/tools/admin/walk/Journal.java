package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.wire.internal.WalkNote;

/**
 * The plan of a walk and what has become of it, in stored attributes of the cluster, so that any member can continue.
 * It is a text that only grows. Each entry ends with a semicolon, and has fields that are encoded as in a URL.
 */
final class Journal {
    /** An attribute has at most 1024 characters, with its name. */
    private static final int CHUNK = 1000;
    private static final int LONGEST_DETAIL = 600;
    private static final int MOST_EVENTS = 12;

    private final Values values;
    private final String command;
    private final List<WalkStep> steps = new ArrayList<>();
    /** By the index of the step, in the order in which they began. */
    private final SequencedMap<Integer, Beginning> begun = new LinkedHashMap<>();
    private final SortedMap<Integer, Ending> ended = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    /** How much of the text the cluster has. */
    private int stored;
    private String digest = "";
    private long beganMs;
    private boolean aborted;

    /** The cluster's stored attributes. An empty value is none. */
    interface Values {
        String read(String name) throws IOException;

        void write(String name, String value) throws IOException;
    }

    /** {@code mark} is what the step needs to know after an interruption. */
    record Beginning(long atMs, String mark) {}

    /** The outage is -1 if an interruption has hidden it. */
    record Ending(long atMs, boolean passed, long outageMs, String detail) {}

    record Event(long atMs, String text) {}

    private Journal(Values values, String command) {
        this.values = values;
        this.command = command;
    }

    /** A new one, of which nothing is stored before its first step begins. */
    static Journal of(Values values, WalkRequest request, List<WalkStep> plan, long nowMs) {
        var journal = new Journal(values, request.words());
        journal.add("walk", request.digest(), nowMs);
        plan.forEach(step -> journal.add("step", step.kind(), step.node(), step.subject()));
        return journal;
    }

    /** The unfinished one, if there is one. An entry that was written only in part is left out. */
    static Optional<Journal> read(Values values) throws IOException {
        var note = WalkNote.parse(values.read(WalkNote.ATTRIBUTE));
        if (note.isEmpty()) {
            return Optional.empty();
        }
        var journal = new Journal(values, note.get().command());
        var all = new StringBuilder();
        for (int chunk = 0; chunk < note.get().chunks() && all.length() == chunk * CHUNK; chunk++) {
            all.append(values.read(nameOf(chunk)));
        }
        var entries = List.of(all.toString().split(";", -1));
        entries.subList(0, entries.size() - 1).forEach(entry -> journal.add(Stream.of(entry.split(" ", -1))
                .map(field -> URLDecoder.decode(field, UTF_8)).toArray()));
        journal.stored = journal.text.length();
        return Optional.of(journal);
    }

    private static String nameOf(int chunk) {
        return WalkNote.ATTRIBUTE + "-" + chunk;
    }

    private void add(Object... entry) {
        var fields = Stream.of(entry).map(String::valueOf).toList();
        text.append(fields.stream().map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(" ", "", ";")));
        switch (fields.getFirst()) {
            case "walk" -> {
                digest = fields.get(1);
                beganMs = Long.parseLong(fields.get(2));
            }
            case "step" -> steps.add(new WalkStep(WalkStep.Kind.valueOf(fields.get(1)), fields.get(2), fields.get(3)));
            case "began" -> begun.put(Integer.valueOf(fields.get(1)),
                    new Beginning(Long.parseLong(fields.get(2)), fields.get(3)));
            case "ended" -> ended.put(Integer.valueOf(fields.get(1)), new Ending(Long.parseLong(fields.get(2)),
                    Boolean.parseBoolean(fields.get(3)), Long.parseLong(fields.get(4)), fields.get(5)));
            case "event" -> events.add(new Event(Long.parseLong(fields.get(1)), fields.get(2)));
            default -> aborted = true;
        }
    }

    /** Stores that a step is about to change something. */
    void begin(int index, String mark, long nowMs) throws IOException {
        add("began", index, nowMs, mark);
        store("it is at " + inWords(index));
    }

    void end(int index, Ending ending, List<Event> seen) throws IOException {
        seen.stream().limit(MOST_EVENTS).forEach(event -> add("event", event.atMs(), event.text()));
        add("ended", index, ending.atMs(), ending.passed(), ending.outageMs(),
                ending.detail().substring(0, Math.min(ending.detail().length(), LONGEST_DETAIL)));
        store((ending.passed() ? "it has passed " : "it has failed at ") + inWords(index));
    }

    void abort() throws IOException {
        add("aborted");
        store("it was aborted, and has yet to clean up");
    }

    void store(String progress) throws IOException {
        for (int chunk = stored / CHUNK; chunk < chunks(); chunk++) {
            values.write(nameOf(chunk), text.substring(chunk * CHUNK, Math.min(text.length(), (chunk + 1) * CHUNK)));
        }
        values.write(WalkNote.ATTRIBUTE, new WalkNote(command, progress, chunks()).text());
        stored = text.length();
    }

    /** Removes it from the cluster. */
    void delete() throws IOException {
        values.write(WalkNote.ATTRIBUTE, "");
        for (int chunk = 0; chunk < chunks(); chunk++) {
            values.write(nameOf(chunk), "");
        }
    }

    private int chunks() {
        return Math.ceilDiv(text.length(), CHUNK);
    }

    String inWords(int index) {
        return "step " + (index + 1) + " of " + steps.size() + ", " + steps.get(index).words();
    }

    boolean isFor(WalkRequest request) {
        return digest.equals(request.digest());
    }

    String command() {
        return command;
    }

    long beganMs() {
        return beganMs;
    }

    boolean isAborted() {
        return aborted;
    }

    List<WalkStep> steps() {
        return Collections.unmodifiableList(steps);
    }

    Optional<Beginning> beginning(int index) {
        return Optional.ofNullable(begun.get(index));
    }

    Optional<Ending> ending(int index) {
        return Optional.ofNullable(ended.get(index));
    }

    List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** A sentence for each step that has failed. */
    List<String> failures() {
        return ended.entrySet().stream().filter(one -> !one.getValue().passed())
                .map(one -> inWords(one.getKey()) + ", has failed: " + one.getValue().detail()).toList();
    }
}
