package org.quorate.postgres.core;

import java.util.Optional;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.NodeState;

/** The choice of the first primary. A package's new, empty database must not win because the real one is down. */
final class FirstStart {
    private FirstStart() {}

    static Round tend(Round round) {
        var state = round.data().content() == Data.Content.EMPTY ? NodeState.EMPTY : NodeState.DATA;
        if (!round.view().state(round.self()).equals(state)) {
            return round.publish(state);
        }
        return obstacle(round).map(why -> round.score(Scores.UNFIT).note(why))
                .orElseGet(() -> round.score(Scores.MEMBER).note("has the only database")).succeed();
    }

    /** Empty if all nodes have reported, and only this one has data. */
    static Optional<String> obstacle(Round round) {
        var view = round.view();
        var sources = view.online().stream().filter(node -> view.state(node).equals(NodeState.DATA)).toList();
        String data = round.options.data();
        if (view.online().stream().filter(node -> !view.state(node).equals(NodeState.ABSENT)).count()
                < round.call.instances()) {
            return Optional.of("waiting for all nodes before the first start");
        }
        if (sources.size() != 1) {
            return Optional.of(sources.isEmpty() ? "no node has a database in " + data
                    : String.join(" ", sources) + " all have data; empty " + data + " on all nodes but one");
        }
        if (!sources.contains(round.self())) {
            return Optional.of("waiting for the first primary, " + sources.getFirst());
        }
        if (round.options.rulesOut(round.self())) {
            return Optional.of("has the only database, but never_primary or never_synchronous names it");
        }
        return againstAdoption(round);
    }

    /** Why the local data cannot become the cluster's database. */
    static Optional<String> againstAdoption(Round round) {
        var data = round.data();
        String why = "";
        if (data.content() != Data.Content.DATABASE) {
            why = " holds files that are no database";
        } else if (data.has(Data.Flag.REWINDING)) {
            why = " is an unfinished copy";
        } else if (data.has(Data.Flag.RECOVERY_SIGNAL)) {
            why = " has recovery.signal; start the server by hand, and stop it when its recovery is over";
        }
        return Optional.of(why).filter(text -> !text.isEmpty()).map(round.options.data()::concat);
    }
}
