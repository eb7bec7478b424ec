package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.lastrelease.AttributeTurns;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.walk.WalkStore;
import org.quorate.wire.RefusedException;

/** Asks the node of a step for its part, through the managers. The script {@code walk} answers there. */
final class NodeTurns {
    /** The attribute in which a watching command keeps the answer of a node whose rgmanager is stopped. */
    static final String RELAYED = WalkNote.ATTRIBUTE + "-relayed";
    /** Between two questions, where an answer comes at once. */
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST = Duration.ofDays(1);

    private final StepContext context;
    /** By their verbs. A node that has stopped its watchdog or rebooted cannot repeat them. */
    private final Map<String, Answer> finals = new HashMap<>();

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

    NodeTurns(StepContext context) {
        this.context = context;
    }

    static String turn(long walk, int index, String verb) {
        return walk + " " + index + " " + verb;
    }

    private String turn(String verb) {
        return turn(context.journal().beganMs(), context.index(), verb);
    }

    private String node() {
        return context.step().node();
    }

    /** Gives a turn once. It does not reach the node after a reboot. */
    void give(String verb, String arguments) throws IOException {
        ask(Turn.Mode.BEGIN, verb, arguments);
    }

    /** The answer so far; empty if there is none. */
    Optional<Answer> answer(String verb) throws IOException {
        return finals.containsKey(verb) ? Optional.of(finals.get(verb)) : ask(Turn.Mode.LOOK, verb, "");
    }

    private Optional<Answer> ask(Turn.Mode mode, String verb, String arguments) throws IOException {
        var direct = answerIn(lineOf(new Turn(mode, (turn(verb) + " " + arguments).strip())), verb);
        var relayed = answerIn(WalkStore.Values.of(context.paths()).read("", RELAYED), verb);
        var answer = direct.filter(Answer::isFinal).or(() -> relayed.filter(Answer::isFinal))
                .or(() -> direct.or(() -> relayed).map(_ -> new Answer("running", direct + " " + relayed)));
        if (answer.filter(one -> one.is("missing")).isPresent()) {
            throw new IOException(node() + " does not have the order; somebody has removed it from /var/lib/cluster");
        }
        answer.filter(Answer::isFinal).ifPresent(one -> finals.put(verb, one));
        return answer;
    }

    private String lineOf(Turn turn) throws IOException {
        try {
            var reply = new LocalDaemon<>(context.paths().socket("rgmanager"), RgProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new RgRequest.AskTurn(node(), turn));
            return reply.isPresent() ? reply.get().line()
                    : new AttributeTurns(WalkStore.Values.of(context.paths()), node())
                            .ask(turn, () -> context.status().has(node()));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private Optional<Answer> answerIn(String value, String verb) {
        return Optional.of(value).filter(text -> text.startsWith(turn(verb) + " "))
                .map(text -> (text.substring(turn(verb).length() + 1) + " ").split(" ", 2))
                .map(parts -> new Answer(parts[0], parts[1].strip()));
    }

    /** Gives a turn that does no harm if it comes twice, for as long as it takes. Silence ends the wait. */
    Answer take(String verb, Duration silence) throws IOException, InterruptedException {
        var end = Deadline.after(LONGEST);
        var sign = Deadline.after(silence);
        var last = Optional.<Answer>empty();
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err, () -> node() + " has not finished")) {
            do {
                var answer = ask(Turn.Mode.AWAIT, verb, "");
                if (answer.filter(Answer::isFinal).isPresent()) {
                    return answer.get();
                } else if (answer.isPresent() && !answer.equals(last)) {
                    sign = Deadline.after(silence);
                } else if (!sign.remaining().isPositive()) {
                    throw new IOException(node() + " has given no sign of life for " + silence.toSeconds() + " s");
                }
                last = answer;
            } while (end.pause(PAUSE));
        }
        throw new IOException(node() + " has not finished within a day");
    }

    /** Gives a turn with the walk's time limit, but never less than a few of the node's signs of life. */
    Answer take(String verb) throws IOException, InterruptedException {
        var least = Duration.ofSeconds(20);
        return take(verb, context.terms().timeout().compareTo(least) < 0 ? least : context.terms().timeout());
    }
}
