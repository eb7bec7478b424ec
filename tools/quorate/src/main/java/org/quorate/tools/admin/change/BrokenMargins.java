package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.config.ClusterConfig;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.FenceLimits;
import org.quorate.health.read.MarginsReader;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.MarginText;
import org.quorate.margin.MembershipLimits;
import org.quorate.margin.Timed;
import org.quorate.prediction.DraftLimits;
import org.quorate.prediction.PredictorProcess;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.ccs.UpdateScope;

/**
 * The objection to a draft with a timeout that the last days would have broken. Only a limit that the draft lowers
 * counts, so that an old peak does not stand against every change.
 */
record BrokenMargins(ActiveConfig active, Draft draft) {
    private static final int MOST_NAMED = 3;
    /** An agent's timeout is a whole number of seconds, so a much faster call comes close to none. */
    private static final long FAST_MILLIS = (long) (Margin.CLOSE * 1000);

    /** A record beside the limit that the active file gives it, and the one that the draft does. */
    record Change(Margin margin, Limit before, Limit after) {}

    Effect effect() throws WrongInput {
        var next = ClusterConfig.despiteErrors(draft.names().root());
        boolean fencing = !devicesOf(active.config()).equals(devicesOf(next));
        if (!fencing && !changes(next, "totem", "quorumd", "rm")) {
            return Effect.NONE;
        }
        try {
            var margins = new MarginsReader(active.paths(), ActiveConfig.PROGRAM).readBrief(Integer.MAX_VALUE).all();
            var changes = new ArrayList<Change>();
            var agents = AgentCatalogue.of(active.paths());
            for (var margin : margins.stream().filter(one -> one.timed().kind() != Timed.Kind.AGENT).toList()) {
                if (margin.timed().kind() != Timed.Kind.FENCE) {
                    changes.add(new Change(margin, new MembershipLimits(active.config()).of(margin.timed()),
                            new MembershipLimits(next).of(margin.timed())));
                } else if (fencing) {
                    changes.add(new Change(margin,
                            new FenceLimits(active.config(), agents::metadataIfInstalled).of(margin.timed()),
                            new FenceLimits(next, agents::metadataIfInstalled).of(margin.timed())));
                }
            }
            changes.addAll(ofAgents(changes(next, "rm") ? margins : List.of()));
            return effectOf(changes, ZoneId.systemDefault());
        } catch (IOException silent) {
            return Effect.NONE.noting("Note: the timeouts were not compared with the margins: " + silent.getMessage());
        }
    }

    private static List<?> devicesOf(ClusterConfig config) {
        return config.nodes().stream().map(node -> List.of(node.methods(), node.unfence())).toList();
    }

    private boolean changes(ClusterConfig next, String... sections) {
        return UpdateScope.changes(active.config().root(), next.root(), List.of(sections));
    }

    /** Only rgmanager's code knows the limit of a call, and the predictor has that code. */
    private List<Change> ofAgents(List<Margin> margins) throws IOException {
        var slow = margins.stream()
                .filter(one -> one.timed().kind() == Timed.Kind.AGENT && one.longestMillis() >= FAST_MILLIS).toList();
        if (slow.isEmpty()) {
            return List.of();
        }
        var limits = new PredictorProcess(active.paths(), PredictorProcess.PATIENT)
                .limits(new DraftLimits.Request(draft.bytes(), slow.stream().map(Margin::timed).toList())).all();
        return IntStream.range(0, slow.size())
                .mapToObj(i -> new Change(slow.get(i), slow.get(i).limit(), limits.get(i))).toList();
    }

    /** A limit that would have been reached is a risk, and one that would have been close gets a note. */
    static Effect effectOf(List<Change> changes, ZoneId zone) {
        var lowered = changes.stream().filter(one -> one.after().isBelow(one.before()))
                .map(one -> one.margin().beside(one.after()))
                .sorted((one, other) -> Double.compare(other.used(), one.used())).toList();
        var broken = lines(lowered.stream().filter(Margin::isBroken).toList(), zone);
        var close = lines(lowered.stream().filter(one -> !one.isBroken() && !one.closeDays().isEmpty()).toList(), zone);
        return new Effect(close.stream().map(line -> "Note: " + line).toList(), List.of(), Key.MARGIN.each(broken));
    }

    private static List<String> lines(List<Margin> margins, ZoneId zone) {
        var lines = new ArrayList<>(margins.stream().limit(MOST_NAMED)
                .map(one -> new MarginText(one, zone).beforeChange()).toList());
        if (margins.size() > MOST_NAMED) {
            lines.add("the same holds for " + (margins.size() - MOST_NAMED) + " more");
        }
        return lines;
    }
}
