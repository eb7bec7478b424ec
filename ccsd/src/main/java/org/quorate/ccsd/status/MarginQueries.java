package org.quorate.ccsd.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.margin.OwnMargins;
import org.quorate.margin.Margin;
import org.quorate.margin.MarginBook;
import org.quorate.margin.Margins;
import org.quorate.protocol.ccs.MemberRequest.MarginsQuery;

/** The margins of the cluster, from the records of its members. Any thread may ask. */
public final class MarginQueries {
    private static final Duration LIMIT = Duration.ofSeconds(3);
    /** How long users other than root get the same answer again. */
    private static final Duration REST = Duration.ofSeconds(1);
    /** The most of one kind with all their days, and for users other than root. */
    private static final int MOST_IN_FULL = 128;

    private final String self;
    private final OwnMargins own;
    private final Supplier<Document> active;
    private final StatusQueries.Peers peers;
    /** The last answers to such users, brief and in full. Guarded by this. */
    private final Map<Boolean, Shared> shared = new HashMap<>();

    private record Shared(Margins margins, long untilNanos) {}

    MarginQueries(String self, OwnMargins own, Supplier<Document> active, StatusQueries.Peers peers) {
        this.self = self;
        this.own = own;
        this.active = active;
        this.peers = peers;
    }

    /** This node's record. */
    public OwnMargins record() {
        return own;
    }

    /** This node's answer to a member. */
    public Margins own(MarginsQuery query) {
        return own(query, LIMIT.dividedBy(2));
    }

    Margins own(MarginsQuery query, Duration patience) {
        return selected(new Margins(own.recent(active.get().config(), patience), List.of()), query);
    }

    /** Asks the members at once. */
    public Margins all(List<String> members, MarginsQuery query) {
        var round = new TimedRound(LIMIT);
        var answers = new LinkedHashMap<String, Future<Margins>>();
        members.stream().filter(node -> !node.equals(self)).forEach(node ->
                answers.put(node, round.start(() -> peers.ask(node, query, LIMIT).margins())));
        var book = new MarginBook();
        var mine = own(query);
        var unanswered = new ArrayList<String>();
        answers.forEach((node, answer) -> round.result(answer)
                .ifPresentOrElse(margins -> margins.all().forEach(book::add), () -> unanswered.add(node)));
        answers.values().forEach(answer -> answer.cancel(true));
        mine.all().forEach(book::add);
        return selected(new Margins(book.all(), unanswered), query);
    }

    /** As {@link #all}, but however often it is called, the members get a rest between two rounds. */
    public synchronized Margins shared(List<String> members, MarginsQuery query) {
        var last = shared.get(query.brief());
        if (last == null || System.nanoTime() - last.untilNanos() >= 0) {
            var margins = all(members, new MarginsQuery(MOST_IN_FULL, query.brief()));
            last = new Shared(margins, System.nanoTime() + REST.toNanos());
            shared.put(query.brief(), last);
        }
        return selected(last.margins(), query);
    }

    private static Margins selected(Margins margins, MarginsQuery query) {
        var tightest = margins.tightest(query.brief() ? query.mostOfKind()
                : Math.min(query.mostOfKind(), MOST_IN_FULL));
        return query.brief() ? new Margins(tightest.all().stream().map(Margin::brief).toList(), margins.unanswered())
                : tightest;
    }
}
