package org.quorate.prediction.program;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.xml.Problem;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.votes.QuorumModel;
import org.quorate.votes.Voters;

/** Follows each scenario in the order of a real failure: quorum, fencing, services. */
final class ClusterPredictor {
    private final Observation seen;
    private final Voters before;
    private final FencingOutlook fencing;

    ClusterPredictor(Observation seen, QuorumModel quorum) {
        this.seen = seen;
        var config = seen.origin().config();
        var now = seen.status().map(status -> quorum.running(config, status, seen.records()))
                .orElseGet(() -> quorum.started(config));
        before = seen.origin().draft().map(now::updated).orElse(now);
        fencing = new FencingOutlook(seen, seen.status().isPresent() && WatchdogConfig.of(config).isPresent()
                ? now.withoutWatchdog() : List.of());
    }

    void requireKnownNames(List<Scenario> scenarios) throws IOException {
        var names = seen.config().nodeNames();
        for (var scenario : scenarios) {
            for (String node : scenario.nodes()) {
                if (!names.contains(node) && !before.members().contains(node)) {
                    throw new IOException("there is no node " + Problem.quoted(node) + "; choose from "
                            + ShortList.ofNodes(List.copyOf(names)));
                }
            }
            if (scenario.disk() && QuorumDiskConfig.of(seen.config()).isEmpty()) {
                throw new IOException("the cluster has no quorum disk or arbiter; name only nodes");
            }
        }
    }

    /** The predictions; {@code services} is empty if nothing is known of them. */
    Forecast forecast(List<Scenario> scenarios, Optional<Function<ServiceModel.Loss, List<Outcome>>> services) {
        return new Forecast(seen.status().map(CmanReply.Status::nodeName).orElse(""),
                before.votes(), spareNodes(false), spareNodes(true),
                scenarios.stream().map(scenario -> predict(scenario, services)).toList());
    }

    /** The reason, if neither a method nor a watchdog would fence a node even if quorum held without it. */
    Optional<Remark> lackOfFencing(String node) {
        return fencing.obstacle(node, before.without(List.of(node), false))
                .filter(why -> why == Remark.NO_METHOD || why == Remark.LEFT_RUNNING);
    }

    private int spareNodes(boolean diskFails) {
        var members = before.members();
        return (int) IntStream.range(0, members.size()).takeWhile(count ->
                before.without(members.subList(0, count), diskFails).votes().quorate()).count() - 1;
    }

    /** The scenario with the members that its change of membership would end. */
    private Scenario withConsequences(Scenario asked) {
        var further = seen.unableToRecord().stream()
                .filter(node -> before.members().contains(node) && !asked.nodes().contains(node)).toList();
        return further.isEmpty() || Collections.disjoint(asked.nodes(), before.members()) ? asked
                : new Scenario(Stream.concat(asked.nodes().stream(), further.stream()).toList(), asked.disk(), false);
    }

    Prediction predict(Scenario asked, Optional<Function<ServiceModel.Loss, List<Outcome>>> services) {
        var scenario = withConsequences(asked);
        var after = scenario.clean() ? inTurn(scenario) : before.without(scenario.nodes(), scenario.disk());
        boolean quorate = after.votes().quorate();
        var lost = scenario.nodes().stream().filter(before.members()::contains).toList();
        var unfenced = quorate ? fencing.unfenced(scenario.clean() ? List.of() : lost, after)
                : List.<Prediction.Unfenced>of();
        var loss = new ServiceModel.Loss(lost, unfenced.stream().map(Prediction.Unfenced::node).toList(), quorate,
                scenario.clean());
        var outcomes = services.map(model -> model.apply(loss)).orElse(List.of());
        var notes = notesOnOrigin();
        if (services.isEmpty() && before.votes().quorate()) {
            notes.add(Remark.NO_RGMANAGER);
        }
        if (!scenario.equals(asked)) {
            notes.add(Remark.CANNOT_RECORD);
        } else if (!quorate && inTurn(scenario).votes().quorate()) {
            notes.add(Remark.IN_TURN);
        }
        if (quorate && after.takingOver() && !scenario.clean()) {
            notes.add(Remark.LAST_TWO);
        }
        if (outcomes.stream().filter(one -> !one.instances().isEmpty())
                .anyMatch(one -> one.is(Fate.MOVES) || one.is(Fate.STOPS))) {
            notes.add(Remark.SCORES);
        }
        return Prediction.of(asked, after.votes(), unfenced, outcomes, notes);
    }

    private List<Remark> notesOnOrigin() {
        var notes = new ArrayList<Remark>();
        if (seen.status().isEmpty()) {
            notes.add(Remark.OFFLINE);
        } else if (!seen.epoch().quorate()) {
            notes.add(Remark.INQUORATE_NOW);
        } else if (!seen.origin().config().nodeNames().containsAll(seen.config().nodeNames())) {
            notes.add(Remark.NEW_NODES);
        }
        return notes;
    }

    private Voters inTurn(Scenario scenario) {
        var voters = before.without(List.of(), scenario.disk());
        for (String node : scenario.nodes()) {
            voters = scenario.clean() ? voters.left(node) : voters.without(List.of(node), false).fenced();
        }
        return voters;
    }
}
