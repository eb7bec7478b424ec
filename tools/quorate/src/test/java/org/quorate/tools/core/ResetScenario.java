package org.quorate.tools.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.walk.WalkStep;

/**
 * A scenario of {@link ResetStep}s that node a drives. Events stand at the margin, and their effects are indented.
 *
 * <p>{@code step KIND NODE [METHOD]} begins a new step. A word such as {@code b2} is the member b in its second boot.
 * After it, {@code +} means that it has joined anew without a boot, {@code -} that its rgmanager does not run, and
 * {@code ?} that it does not tell its boot.
 */
final class ResetScenario {
    private final List<ResetEffect> effects = new ArrayList<>();
    private ResetStep core;
    private String missing = "";

    /** Returns the lines, with the effects that have occurred in place of the expected ones. */
    List<String> play(List<String> lines) {
        var played = new ArrayList<String>();
        for (String line : lines.stream().filter(one -> !one.startsWith(" ")).toList()) {
            played.add(line);
            var words = List.of(line.split(" "));
            if (line.startsWith("step ")) {
                core = new ResetStep(new WalkStep(WalkStep.Kind.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                        words.get(2), words.size() > 3 ? words.get(3) : ""), "a", Duration.ofMinutes(10),
                        Duration.ofSeconds(10));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                for (var effect : core.on(event(words.getFirst(), words.subList(1, words.size())))) {
                    effects.add(effect);
                    played.add("    " + line(effect));
                    missing = effect instanceof ResetEffect.KeepWaiting(var what) ? what : "";
                }
            }
        }
        return played;
    }

    List<ResetEffect> effects() {
        return effects;
    }

    private ResetEvent event(String verb, List<String> words) {
        String text = String.join(" ", words);
        return switch (verb) {
            case "start" -> new ResetEvent.Started(Optional.empty());
            case "take-over" -> new ResetEvent.Started(Optional.of(boots(words).mark()));
            case "well" -> new ResetEvent.HealthSeen(Optional.empty());
            case "unwell" -> new ResetEvent.HealthSeen(Optional.of(text));
            case "drained", "undrained" ->
                    new ResetEvent.Predicted(verb.equals("drained"), words.isEmpty() ? List.of() : List.of(text));
            case "nodes" -> new ResetEvent.NodesSeen(boots(words), members(words),
                    words.stream().filter(word -> !word.endsWith("-")).map(ResetScenario::name).toList());
            case "members" -> new ResetEvent.MembersSeen(members(words));
            case "timeout" -> new ResetEvent.TimedOut(missing);
            case "claimed" -> new ResetEvent.Claimed(false);
            case "fenced-meanwhile" -> new ResetEvent.Claimed(true);
            case "success" -> new ResetEvent.MethodEnded(Optional.empty());
            case "failure" -> new ResetEvent.MethodEnded(Optional.of(text));
            case "starved" -> new ResetEvent.Starved();
            case "fired", "not-fired" -> new ResetEvent.WatchdogAsked(verb.equals("fired"));
            default -> throw new IllegalArgumentException("no such event: " + verb);
        };
    }

    private static String name(String word) {
        return word.substring(0, 1);
    }

    private static Boots boots(List<String> words) {
        var boots = new TreeMap<String, String>();
        words.stream().filter(word -> !word.endsWith("?")).forEach(word -> boots.put(name(word), word.substring(1, 2)));
        return new Boots(boots);
    }

    private static Members members(List<String> words) {
        var joined = new TreeMap<String, Long>();
        words.forEach(word ->
                joined.put(name(word), 10 * Long.parseLong(word.substring(1, 2)) + (word.endsWith("+") ? 1 : 0)));
        return new Members(joined);
    }

    private static String line(ResetEffect effect) {
        return switch (effect) {
            case ResetEffect.Read(var subject) -> "read " + subject;
            case ResetEffect.Await(var subject, var limit) -> "await " + subject + " for " + limit.toSeconds() + " s";
            case ResetEffect.KeepWaiting(var missing) -> "wait: " + missing;
            case ResetEffect.Predict() -> "predict the loss";
            case ResetEffect.Claim(var bystanders) ->
                    String.join(" and ", Stream.concat(Stream.of("claim the node"), bystanders.stream()).toList());
            case ResetEffect.RunMethod() -> "run the method";
            case ResetEffect.Starve() -> "starve the watchdog";
            case ResetEffect.AskWatchdog() -> "ask whether the watchdog has fired";
            case ResetEffect.Pass() -> "pass";
            case ResetEffect.Fail(var why) -> "fail: " + why;
            case ResetEffect.HandOver(var why) -> "hand over: " + why;
            case ResetEffect.Begin(var mark) -> "begin with " + mark;
            case ResetEffect.StoreRemark(var remark) -> "store: " + remark;
            case ResetEffect.DeferAborts() -> "defer aborts";
            case ResetEffect.OrderReboot() -> "order the reboot";
            case ResetEffect.TellFenced(var success) -> "tell fenced of " + (success ? "a SUCCESS" : "no success");
            case ResetEffect.ReportTime() -> "report the time";
            case ResetEffect.Release() -> "release";
            case ResetEffect.Note(var line) -> "note: " + line;
            case ResetEffect.RecordProof() -> "record the proof";
            case ResetEffect.RequireNoCopy() -> "require no copy";
        };
    }
}
