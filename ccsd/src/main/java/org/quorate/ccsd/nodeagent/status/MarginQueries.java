package org.quorate.ccsd.nodeagent.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.ccsd.nodeagent.SparingRounds;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.ccsd.nodeagent.margin.OwnMargins;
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
    private final Peers peers;
    private final SparingRounds<Margins> sharedBrief = new SparingRounds<>(REST);
    private final SparingRounds<Margins> sharedInFull = new SparingRounds<>(REST);

    MarginQueries(String self, OwnMargins own, Supplier<Document> active, Peers peers) {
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
        var ownLast = Stream.concat(members.stream().filter(node -> !node.equals(self)), Stream.of(self)).toList();
        var book = new MarginBook();
        var unanswered = new ArrayList<String>();
        new TimedRound(LIMIT)
                .ofEach(ownLast, node -> node.equals(self) ? own(query) : peers.ask(node, query, LIMIT).margins())
                .forEach((node, answer) -> answer.ifPresentOrElse(margins -> margins.all().forEach(book::add),
                        () -> unanswered.add(node)));
        return selected(new Margins(book.all(), unanswered), query);
    }

    /** As {@link #all}, but however often it is called, the members get a rest between two rounds. */
    public Margins shared(List<String> members, MarginsQuery query) {
        return selected((query.brief() ? sharedBrief : sharedInFull)
                .recent(() -> all(members, new MarginsQuery(MOST_IN_FULL, query.brief()))), query);
    }

    private static Margins selected(Margins margins, MarginsQuery query) {
        var tightest = margins.tightest(query.brief() ? query.mostOfKind()
                : Math.min(query.mostOfKind(), MOST_IN_FULL));
        return query.brief() ? new Margins(tightest.all().stream().map(Margin::brief).toList(), margins.unanswered())
                : tightest;
    }
}
