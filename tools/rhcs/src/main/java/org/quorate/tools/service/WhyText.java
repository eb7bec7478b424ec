package org.quorate.tools.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.event.EventText;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.protocol.rgmanager.Decision;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Printf;
import org.quorate.tools.cli.Table;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;

/** Why a service is where it is, for people: {@code clustat --why}. */
public final class WhyText {
    private final ClusterView view;
    private final Explanation explanation;
    private final ClockText times;
    private final StringBuilder text = new StringBuilder();

    /**
     * Nothing is written.
     *
     * @param view for names of nodes
     */
    public WhyText(ClusterView view, Explanation explanation, ClockText times) {
        this.view = view;
        this.explanation = explanation;
        this.times = times;
    }

    /** All of it. */
    public String text(Wording wording) {
        return text(wording, wording.text(ServicePhrases.state(explanation.record().state())), List.of(),
                Optional.empty());
    }

    /** The whole explanation, with this word for the state, the frozen files, and the last recorded failure. */
    public String text(Wording wording, String state, List<String> freezes, Optional<HistoryEvent> failure) {
        state(explanation.record(), state);
        if (!explanation.waitsFor().isEmpty()) {
            line("Waits for:   %s", explanation.waitsFor());
        }
        freezes.forEach(one -> line("Files:       %s; meanwhile no check or stop fails", Table.printable(one)));
        failure.ifPresent(one -> line("\nLast failure, at %s:\n  %s", times.numeric(one.atMillis() / 1000),
                Table.printable(EventText.of(one.event()))));
        text.append("\nScores:\n");
        int width = explanation.nodes().stream().mapToInt(n -> n.name().length()).max().orElse(1);
        String illegal = wording.text(Phrase.ILLEGAL.mark());
        explanation.nodes().forEach(n -> line("  %-" + width + "s  %-7s  %-" + illegal.length() + "s  %s", n.name(),
                n.online() ? "online" : "offline", scoreOf(n, illegal), n.why()));
        text.append("\nPolicy:\n");
        policy(explanation.policy(), wording);
        text.append("\nRecent decisions, newest last:\n");
        if (explanation.decisions().isEmpty()) {
            text.append("  none recorded by any member\n");
        }
        // Scripts may read what clustat prints, so each of its lines stays complete.
        UnaryOperator<String> shown = wording == Wording.RHCS ? UnaryOperator.identity() : new SaidOnce()::shorten;
        explanation.decisions().forEach(one -> decision(one, shown));
        return text.toString();
    }

    private void line(String format, Object... values) {
        text.append(Printf.format(format, values).stripTrailing()).append('\n');
    }

    private void state(ServiceRecord record, String state) {
        line("Service:     %s", record.name());
        if (!explanation.ready()) {
            line("State:       unknown: %s", view.quorate() ? view.whyNotReady() : "the cluster is not quorate");
            view.waits().forEach(wait -> line("Waits for:   %s", wait));
            return;
        }
        line("State:       %s%s", state, record.partial() ? ", partially running" : "");
        line("Owner:       %s", view.nameOf(record.owner()));
        line("Last owner:  %s", view.nameOf(record.lastOwner()));
        line("Since:       %s", record.transition() == 0 ? "cluster start" : times.ctime(record.transition()));
    }

    /** A node with a good score that is taken by what runs there is none to start it on. */
    private static String scoreOf(Explanation.Node node, String illegal) {
        return node.score().equals("illegal") ? illegal : node.room() ? node.score() : "taken";
    }

    private void policy(Explanation.Policy policy, Wording wording) {
        line("  failover domain:  %s", domainOf(policy));
        line("  recovery:         %s%s", policy.recovery(), policy.maxRestarts() == 0 ? ""
                : "; " + policy.restarts() + " of " + policy.maxRestarts() + " restarts"
                        + (policy.expireSeconds() == 0 ? "" : " within " + policy.expireSeconds() + " s")
                        + " used up");
        line("  autostart:        %s", yes(policy.autostart()));
        line("  exclusive:        %s", yes(policy.exclusive()));
        line("  depends on:       %s", policy.depend().isEmpty() ? "nothing"
                : policy.depend() + " (" + policy.dependMode() + "), which is "
                        + wording.text(Phrase.state(policy.dependState())));
        line("  %-17s %s", wording.text(Phrase.FROZEN.mark() + ":"), yes(explanation.record().frozen()));
        line("  starts locked:    %s", yes(explanation.locked()));
    }

    private static String domainOf(Explanation.Policy policy) {
        if (policy.domain().isEmpty()) {
            return "none";
        }
        if (!policy.exists()) {
            return policy.domain() + ", which does not exist";
        }
        List<String> flags = new ArrayList<>(List.of(policy.ordered() ? "ordered" : "unordered",
                policy.restricted() ? "restricted" : "unrestricted"));
        if (policy.nofailback()) {
            flags.add("nofailback");
        }
        return policy.domain() + " (" + String.join(", ", flags) + ")";
    }

    private static String yes(boolean is) {
        return is ? "yes" : "no";
    }

    private void decision(Decision decision, UnaryOperator<String> shown) {
        line("  %s  %s: %s", times.ctime(decision.when()),
                decision.node() == 0 ? "all members" : view.nameOf(decision.node()), decision.what());
        line("      %s", shown.apply(decision.why()));
    }
}
