package org.quorate.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plan of a walk and what has become of it, as a text that only grows. Each entry ends with a semicolon, and has
 * fields that are encoded as in a URL. Format 1, which release 0.5.0 wrote, has the entries {@code walk}, {@code step},
 * {@code began}, {@code ended}, {@code event} and {@code aborted}. Format 2 has {@code terms}, and its readers skip
 * entries that they do not know. Any thread may call it.
 */
public final class Journal {
    private static final int LONGEST_DETAIL = 600;
    /** These keep a flapping service or node from filling the cluster's attributes. */
    private static final int MOST_EVENTS = 3000;
    private static final int MOST_OUTAGES = 5000;
    /** Two sources that differ by less have seen the same. */
    private static final long SAME_MS = 100;

    private final String command;
    private final List<WalkStep> steps = new ArrayList<>();
    private final Map<Integer, Beginning> begun = new HashMap<>();
    private final SortedMap<Integer, Ending> ended = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    /** The outages that last, by service. The others are in {@link #outages}. */
    private final SortedMap<String, Outage> down = new TreeMap<>();
    private final Set<String> resumed = new HashSet<>();
    private final StringBuilder text = new StringBuilder();
    private String digest = "";
    private long beganMs;
    private Optional<Terms> terms = Optional.empty();
    private boolean aborted;
    /** Why it has only cleaned up, although no step has failed and nobody has aborted it; else empty. */
    private String givenUp = "";
    /** The last time at which a driver is known to have had it. */
    private long drivenMs;
    /** The step before which a driver has last stepped down, or -1. */
    private int handedOver = -1;
    private long overMs;
    private boolean seen;

    /**
     * The options by which the steps are taken.
     *
     * @param timeout    the limit of each wait
     * @param hold       how long a service must keep running after a move
     * @param asksReboot whether each node is asked if it needs its reboot
     * @param by         who has given the order
     */
    public record Terms(Duration timeout, Duration hold, boolean asksReboot, String by) {}

    /** {@code mark} is what the step needs to know after an interruption. */
    public record Beginning(long atMs, String mark) {}

    /** How a step has ended. The names are stored. */
    public enum Outcome {
        PASSED,
        /** It had nothing to do, or was left out on purpose. */
        SKIPPED,
        FAILED,
        /** An abort has ended it. */
        STOPPED
    }

    /** Only format 1 has an {@code outageMs} other than 0. It is -1 if an interruption has hidden it. */
    public record Ending(long atMs, Outcome outcome, long outageMs, String detail) {}

    /** A line of the timeline. */
    public record Event(long atMs, String text) {}

    private Journal(String command) {
        this.command = command;
    }

    /**
     * A new one.
     *
     * @param command the words after {@code quorate}, without the command of a patch
     * @param digest  equal for the same request
     */
    public static Journal of(String command, String digest, List<WalkStep> plan, long nowMs) {
        var journal = new Journal(command);
        journal.add("walk", digest, nowMs);
        plan.forEach(journal::plan);
        return journal;
    }

    /**
     * Reads a {@link #text}. An entry that was written only in part is left out.
     *
     * @throws IllegalArgumentException if the text is damaged
     */
    public static Journal parse(String command, String text) {
        var journal = new Journal(command);
        var entries = List.of(text.split(";", -1));
        try {
            entries.subList(0, entries.size() - 1).forEach(entry -> journal.add(Stream.of(entry.split(" ", -1))
                    .map(field -> URLDecoder.decode(field, UTF_8)).toArray()));
        } catch (IndexOutOfBoundsException damaged) {
            throw new IllegalArgumentException("an entry lacks a field", damaged);
        }
        return journal;
    }

    private synchronized void add(Object... entry) {
        var fields = Stream.of(entry).map(String::valueOf).toList();
        text.append(fields.stream().map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(" ", "", ";")));
        switch (fields.getFirst()) {
            case "walk" -> {
                digest = fields.get(1);
                beganMs = Long.parseLong(fields.get(2));
                drivenMs = beganMs;
            }
            case "terms" -> terms = Optional.of(new Terms(Duration.ofMillis(Long.parseLong(fields.get(1))),
                    Duration.ofMillis(Long.parseLong(fields.get(2))), Boolean.parseBoolean(fields.get(3)),
                    fields.get(4)));
            case "step" -> steps.add(new WalkStep(WalkStep.Kind.valueOf(fields.get(1)), fields.get(2), fields.get(3)));
            case "began" -> began(indexIn(fields), new Beginning(Long.parseLong(fields.get(2)), fields.get(3)));
            case "ended" -> ended(indexIn(fields), fields);
            case "resumed" -> resumed.add(fields.get(1));
            case "event" -> events.add(new Event(Long.parseLong(fields.get(1)), fields.get(2)));
            case "down", "up" -> timed(fields.getFirst().equals("up"), fields.get(1), fields.get(2),
                    Long.parseLong(fields.get(3)));
            case "outage" -> replace(new Outage(fields.get(1), fields.get(2), fields.get(3),
                    Long.parseLong(fields.get(4)), Long.parseLong(fields.get(5))));
            case "aborted" -> aborted = true;
            case "given-up" -> givenUp = fields.get(1);
            case "driven" -> drivenMs = Long.parseLong(fields.get(1));
            case "handed" -> handedOver = indexIn(fields);
            case "over" -> overMs = Long.parseLong(fields.get(1));
            case "seen" -> seen = true;
            default -> { }
        }
    }

    private void began(int index, Beginning beginning) {
        begun.put(index, beginning);
        drivenMs = beginning.atMs();
        if (steps.get(index).kind() == WalkStep.Kind.DRAIN) {
            resumed.remove(steps.get(index).node());
        }
    }

    /** Format 1 has no outcome, and ends a step that resumes a node only once that is done. */
    private void ended(int index, List<String> fields) {
        boolean old = fields.size() == 6;
        drivenMs = Long.parseLong(fields.get(2));
        ended.put(index, new Ending(Long.parseLong(fields.get(2)), !old ? Outcome.valueOf(fields.get(6))
                : Boolean.parseBoolean(fields.get(3)) ? Outcome.PASSED : Outcome.FAILED,
                Long.parseLong(fields.get(4)), fields.get(5)));
        if (old && steps.get(index).kind() == WalkStep.Kind.RESUME) {
            resumed.add(steps.get(index).node());
        }
    }

    private int indexIn(List<String> fields) {
        int index = Integer.parseInt(fields.get(1));
        if (index < 0 || index >= steps.size()) {
            throw new IllegalArgumentException("there is no step " + index);
        }
        return index;
    }

    /** A second "down" of a service that is down corrects the beginning of its outage. */
    private void timed(boolean up, String service, String node, long atMs) {
        var open = down.remove(service);
        if (!up) {
            down.put(service, new Outage(service, open == null ? node : open.from(), "", atMs, atMs));
        } else if (open != null) {
            outages.add(new Outage(service, open.from(), node, open.beganMs(), Math.max(open.beganMs(), atMs)));
        }
    }

    private void replace(Outage better) {
        outages.removeIf(one -> one.service().equals(better.service()) && one.beganMs() <= better.endedMs()
                && one.endedMs() >= better.beganMs());
        down.values().removeIf(one -> one.service().equals(better.service()) && one.beganMs() <= better.endedMs());
        outages.add(better);
    }

    /** Sets the options. That makes format 2 of a journal of format 1. */
    public void agree(Terms given) {
        add("terms", given.timeout().toMillis(), given.hold().toMillis(), given.asksReboot(), given.by());
    }

    /** Adds a step to the plan. */
    public void plan(WalkStep step) {
        add("step", step.kind(), step.node(), step.subject());
    }

    /** Notes that a step is about to change something. */
    public void begin(int index, String mark, long nowMs) {
        add("began", index, nowMs, mark);
    }

    /** Notes the end of a step. */
    public void end(int index, Outcome outcome, String detail, long nowMs) {
        add("ended", index, nowMs, outcome != Outcome.FAILED, 0,
                detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)), outcome);
    }

    /** Notes that a node is no longer drained. Its step may fail all the same. */
    public void resume(String node) {
        add("resumed", node);
    }

    /** Adds a line to the timeline. */
    public synchronized void note(String line, long nowMs) {
        if (events.size() < MOST_EVENTS) {
            add("event", nowMs, line);
        }
    }

    /** Notes that a service has stopped running on a node. Of two such times in one outage, the earlier counts. */
    public synchronized void down(String service, String node, long atMs) {
        if (isDown(service) ? atMs < down.get(service).beganMs() : outages.size() < MOST_OUTAGES) {
            add("down", service, node, atMs);
        }
    }

    /** Notes that a service runs again, if it was down. */
    public synchronized void up(String service, String node, long atMs) {
        if (isDown(service)) {
            add("up", service, node, atMs);
        }
    }

    /** Puts an outage from a better source in the place of those of its service that it overlaps. */
    public synchronized void amend(Outage better) {
        boolean known = outages.stream().anyMatch(one -> one.service().equals(better.service())
                && Math.abs(one.beganMs() - better.beganMs()) + Math.abs(one.endedMs() - better.endedMs()) < SAME_MS);
        if (!known && outages.size() < MOST_OUTAGES) {
            add("outage", better.service(), better.from(), better.to(), better.beganMs(), better.endedMs());
        }
    }

    /** Notes that only the clean-up is left to do. */
    public void abort() {
        add("aborted");
    }

    /** Notes that only the clean-up is left to do, and that the walk counts as failed for this reason. */
    public synchronized void giveUp(String why) {
        add("given-up", why);
        abort();
    }

    /** Notes that a driver has it now. */
    public void drive(long nowMs) {
        add("driven", nowMs);
    }

    /** The last time at which a driver is known to have had it, or else that of the order. */
    public synchronized long drivenMs() {
        return drivenMs;
    }

    /** Notes that the driver steps down, because this step is about its own node. */
    public void handOver(int index) {
        add("handed", index);
    }

    /** Notes that no step is left. */
    public void close(long nowMs) {
        add("over", nowMs);
    }

    /** Notes that a command has shown the end to somebody. */
    public synchronized void see() {
        if (!seen) {
            add("seen");
        }
    }

    /** All entries. */
    public synchronized String text() {
        return text.toString();
    }

    /** Such as "step 2 of 9, drain node1". */
    public synchronized String inWords(int index) {
        return "step " + (index + 1) + " of " + steps.size() + ", " + steps.get(index).words();
    }

    /** The words after {@code quorate}, without the command of a patch. */
    public String command() {
        return command;
    }

    /** The kind of the walk. */
    public WalkMode mode() {
        return WalkMode.of(command);
    }

    /** Equal for the same request. */
    public synchronized String digest() {
        return digest;
    }

    /** The time of the order, which is also the walk's id. */
    public synchronized long beganMs() {
        return beganMs;
    }

    /** Empty in format 1. */
    public synchronized Optional<Terms> terms() {
        return terms;
    }

    /** Whether somebody has aborted it. */
    public synchronized boolean isAborted() {
        return aborted;
    }

    /** Whether the last driver that stepped down did so for a step on this node. */
    public synchronized boolean isHandedOver(String node) {
        return handedOver >= 0 && steps.get(handedOver).node().equals(node);
    }

    /** The time of its end; 0 until then. */
    public synchronized long overMs() {
        return overMs;
    }

    /** Whether a command has shown its end. */
    public synchronized boolean isSeen() {
        return seen;
    }

    /** The plan. */
    public synchronized List<WalkStep> steps() {
        return List.copyOf(steps);
    }

    /** The step with this index. */
    public synchronized WalkStep step(int index) {
        return steps.get(index);
    }

    /** The indexes of all steps. */
    public synchronized Stream<Integer> indexes() {
        return IntStream.range(0, steps.size()).boxed();
    }

    /** Empty until the step is about to change something. */
    public synchronized Optional<Beginning> beginning(int index) {
        return Optional.ofNullable(begun.get(index));
    }

    /** Empty while the step is open. */
    public synchronized Optional<Ending> ending(int index) {
        return Optional.ofNullable(ended.get(index));
    }

    /** Whether a step has ended so. */
    public boolean has(int index, Outcome outcome) {
        return ending(index).filter(end -> end.outcome() == outcome).isPresent();
    }

    /** The lines of the timeline that are about neither a step nor a service. */
    public synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** Whether an outage of this service lasts. */
    public synchronized boolean isDown(String service) {
        return down.containsKey(service);
    }

    /** All outages, the oldest first. Those that last end now. */
    public synchronized List<Outage> outages(long nowMs) {
        return Stream.concat(outages.stream(), down.values().stream()
                        .map(one -> new Outage(one.service(), one.from(), "", one.beganMs(), nowMs)))
                .sorted(Comparator.comparingLong(Outage::beganMs)).toList();
    }

    /** Whether only steps are left that take something back. */
    public synchronized boolean cleansUp() {
        return aborted || ended.values().stream().anyMatch(end -> end.outcome() == Outcome.FAILED);
    }

    /** The node that the walk has drained and not resumed, if there is one. */
    public synchronized Optional<String> drained() {
        return indexes().filter(index -> steps.get(index).kind() == WalkStep.Kind.DRAIN && begun.containsKey(index))
                .max(Comparator.<Integer>comparingLong(index -> begun.get(index).atMs()).thenComparing(index -> index))
                .map(index -> steps.get(index).node()).filter(node -> !resumed.contains(node));
    }

    /** A sentence for each step that has failed, and one if the walk was given up. */
    public synchronized List<String> failures() {
        return Stream.concat(Stream.of(givenUp).filter(why -> !why.isEmpty()),
                ended.entrySet().stream().filter(one -> one.getValue().outcome() == Outcome.FAILED)
                        .map(one -> inWords(one.getKey()) + ", has failed: " + one.getValue().detail())).toList();
    }
}
