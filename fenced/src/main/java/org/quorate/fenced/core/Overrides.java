package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.Answer;
import org.quorate.fenced.core.state.FenceEffect.Refuse;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.WakeAt;
import org.quorate.fenced.core.state.FenceEvent.Acknowledged;
import org.quorate.fenced.core.state.Reason;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.time.Moment;

/**
 * Administrators' words that a victim is off. A word counts for the failure that it was given for and for no other, and
 * not before the agents have failed, or hang: a command that somebody has forgotten must not pass for fencing.
 */
final class Overrides {
    /** Agents that need longer are overtaken by a person who stands beside the machine. */
    static final Duration LONGEST_TRY = Duration.ofSeconds(8);
    /** How long an answer may take: who asks gives up after ten seconds. */
    private static final Duration ANSWER = Duration.ofSeconds(9);

    /** Words that wait for the agents to fail, in the order in which they were given. */
    private final List<Acknowledgement> waiting = new ArrayList<>();

    private record Acknowledgement(long ask, Victim victim, String by, Moment said) {}

    void said(DomainView view, Victims victims, Acknowledged word, Moment now, List<FenceEffect> todo) {
        var name = word.node();
        var victim = view.victim(name);
        if (victim.map(one -> view.isOff(one.id())).orElse(word.failure() > 0)) {
            // What it was given for is settled; a later failure would be another matter.
            todo.add(new Answer(word.ask(), new FenceReply.Done()));
        } else if (victim.isEmpty() && view.node(name).isEmpty() && view.policy().node(name).isEmpty()) {
            todo.add(unknown(word.ask(), name));
        } else if (!view.epoch().mayFence()) {
            todo.add(new Refuse(word.ask(), "not-quorate", "this node is not quorate and is not fencing " + name,
                    "run the command on a quorate node",
                    victim.map(Victim::failedAt).orElse(Acknowledged.NO_FAILURE)));
        } else if (victim.isEmpty()) {
            todo.add(new Refuse(word.ask(), "not-victim", name + " does not have to be fenced", "",
                    Acknowledged.NO_FAILURE));
        } else if (word.failure() != 0 && word.failure() != victim.get().failedAt()) {
            todo.add(later(word.ask(), victim.get().name()));
        } else {
            waiting.add(new Acknowledgement(word.ask(), victim.get(), word.by(), now));
            victims.hurry(victim.get().id());
            todo.add(new WakeAt(now.plus(ANSWER)));
        }
    }

    static Refuse unknown(long ask, NodeName name) {
        return new Refuse(ask, "unknown-node", "cluster.conf has no node " + name, "");
    }

    private static Refuse later(long ask, NodeName name) {
        return new Refuse(ask, "later-failure", name + " failed after this command was started",
                "make sure that it is off now, then repeat the command");
    }

    /** Who said it is gone. */
    void gone(long ask) {
        waiting.removeIf(word -> word.ask() == ask);
    }

    void advance(DomainView view, Victims victims, Moment now, List<FenceEffect> todo) {
        for (var word : List.copyOf(waiting)) {
            var answer = answer(view, victims, word, now, todo);
            if (answer != null) {
                waiting.remove(word);
                todo.add(answer);
            }
        }
    }

    /** What is to be answered now; null while it has to wait. */
    private static FenceEffect answer(DomainView view, Victims victims, Acknowledgement word, Moment now,
            List<FenceEffect> todo) {
        var name = word.victim().name();
        var victim = view.unfenced().stream().filter(v -> v.id().equals(word.victim().id())).findFirst();
        if (victim.isEmpty()) {
            return new Answer(word.ask(), new FenceReply.Done());
        }
        if (victim.get().failedAt() != word.victim().failedAt()) {
            return later(word.ask(), name);
        }
        if (view.epoch().mayFence() && victims.hasFailed(view, victim.get().id(), now)) {
            todo.add(new ReportFenced(victim.get().id(), name, view.epoch().number(), "override",
                    Reason.BY_OVERRIDE, word.by().isEmpty() ? "" : "(" + word.by() + ")"));
            return new Answer(word.ask(), new FenceReply.Done());
        }
        if (now.isBefore(word.said().plus(ANSWER))) {
            return null;
        }
        return new Refuse(word.ask(), "not-tried", "no agent has failed to fence " + name + " yet",
                view.isMaster() ? "" : view.master().map(view::nameOf)
                        .map(master -> "to start the agent at once, run the command on " + master).orElse(""),
                word.victim().failedAt());
    }
}
