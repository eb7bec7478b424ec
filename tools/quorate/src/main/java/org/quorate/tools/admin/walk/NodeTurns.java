package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkStore;

/** Asks the node of a step for its part, through two of its attributes. The script {@code walk} answers there. */
record NodeTurns(StepContext context) {
    /** The attribute in which a watching command passes on the answer of a node whose rgmanager is stopped. */
    static final String RELAYED = WalkNote.ATTRIBUTE + "-relayed";

    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration LONGEST = Duration.ofDays(1);

    /**
     * The answer to a turn.
     *
     * @param status an exit status, or one of the script's words
     */
    record Answer(String status, String text) {
        boolean is(String word) {
            return status.equals(word);
        }

        boolean isFinal() {
            return !is("running");
        }
    }

    static String turn(long walk, int index, String verb) {
        return walk + " " + index + " " + verb;
    }

    private String turn(String verb) {
        return turn(context.journal().beganMs(), context.index(), verb);
    }

    private WalkStore.Values values() {
        return WalkStore.Values.of(context.paths());
    }

    private String node() {
        return context.step().node();
    }

    /** Gives a turn once. It ends with the node's membership, so the node cannot take it after a reboot. */
    void give(String verb, String arguments) throws IOException {
        values().write(node(), WalkProcesses.TURN, (turn(verb) + " " + arguments).strip());
    }

    /** The answer so far; empty if there is none. */
    Optional<Answer> answer(String verb) throws IOException {
        var direct = answerIn(values().read(node(), WalkProcesses.ANSWER), verb);
        var relayed = answerIn(values().read("", RELAYED), verb);
        var answer = direct.filter(Answer::isFinal).or(() -> relayed.filter(Answer::isFinal))
                .or(() -> direct.or(() -> relayed).map(_ -> new Answer("running", direct + " " + relayed)));
        if (answer.filter(one -> one.is("missing")).isPresent()) {
            throw new IOException(node() + " does not have the order; somebody has removed it from /var/lib/cluster");
        }
        return answer;
    }

    private Optional<Answer> answerIn(String value, String verb) {
        return Optional.of(value).filter(text -> text.startsWith(turn(verb) + " "))
                .map(text -> (text.substring(turn(verb).length() + 1) + " ").split(" ", 2))
                .map(parts -> new Answer(parts[0], parts[1].strip()));
    }

    /** Gives a turn that does no harm if it comes twice, for as long as it takes. Silence ends the wait. */
    Answer take(String verb, Duration silence) throws IOException, InterruptedException {
        var began = Clock.MONOTONIC.now();
        var heard = began;
        var last = Optional.<Answer>empty();
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err, () -> node() + " has not finished")) {
            while (true) {
                if (!values().read(node(), WalkProcesses.TURN).equals(turn(verb)) && context.status().has(node())) {
                    give(verb, "");
                }
                var answer = answer(verb);
                var now = Clock.MONOTONIC.now();
                if (answer.filter(Answer::isFinal).isPresent()) {
                    return answer.get();
                } else if (answer.isPresent() && !answer.equals(last)) {
                    heard = now;
                } else if (!now.isBefore(heard.plus(silence))) {
                    throw new IOException(node() + " has given no sign of life for " + silence.toSeconds() + " s");
                }
                if (!now.isBefore(began.plus(LONGEST))) {
                    throw new IOException(node() + " has not finished within a day");
                }
                last = answer;
                Thread.sleep(LOOK);
            }
        }
    }

    /** Gives a turn with the walk's time limit, but never less than a few of the node's signs of life. */
    Answer take(String verb) throws IOException, InterruptedException {
        var least = Duration.ofSeconds(20);
        return take(verb, context.terms().timeout().compareTo(least) < 0 ? least : context.terms().timeout());
    }
}
