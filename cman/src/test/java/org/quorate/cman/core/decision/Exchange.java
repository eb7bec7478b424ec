package org.quorate.cman.core.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.message.VoteSettings;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.Notation;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.protocol.cman.Keepers;

/** The reports of one exchange, as the tables write them. */
final class Exchange {
    private final List<String> file;
    private final List<String> members;
    private final List<VotingHistory> histories;
    private final List<Fencing> fencings = new ArrayList<>();
    private final List<VoteChange> orders = new ArrayList<>();
    private final List<FailureRecord> known = new ArrayList<>();
    private TakeoverState takeover = TakeoverState.NONE;
    private Keepers keepers = Keepers.NONE;

    /**
     * An exchange without any news.
     *
     * @param file    the votes of cluster.conf as in {@link Notation}, then attributes of {@code <cman>}
     * @param members each a name and marks: * has restarted, + holds state, $ runs a service, ! has no quorum and
     *                orders to expect one vote, ^ took over alone, &lt;&lt; runs release 0.1.0, &lt; 0.2.0, ~ 0.3.0,
     *                &amp; 0.5.0, ? 0.6.0, % has met a node that had been quorate, # has begun to fence its
     *                rival, and ## earlier, = does not heed that
     * @param records in {@link Notation}: those of all, or of each with semicolons between them
     */
    Exchange(String file, String members, String records) {
        this(file, members, Stream.of(records.split(";")).map(Notation::history).toList());
    }

    /** The same with these histories: one for all, or one for each member. */
    Exchange(String file, String members, List<VotingHistory> histories) {
        this.file = List.of(file.split(" "));
        this.members = List.of(members.split(" "));
        this.histories = histories;
    }

    /** Adds rgmanager's request for these keepers. */
    Exchange asking(Keepers next) {
        keepers = next;
        return this;
    }

    /** Adds the news that a holder was off that long ago. */
    Exchange off(Holder holder, String how, long ageMillis) {
        fencings.add(new Fencing(holder, how, Notation.id('a'), 1000, ageMillis));
        return this;
    }

    /** Adds the news that the first start of a node has said goodbye. */
    Exchange left(char node, boolean remove) {
        known.add(FailureRecord.unknown(Notation.id(node), Notation.name(node)).leave(1, remove));
        return this;
    }

    /** Adds an order that was given with quorum. */
    Exchange ordered(VoteChange order) {
        orders.add(order);
        return this;
    }

    Exchange during(TakeoverState state) {
        takeover = state;
        return this;
    }

    List<NodeReport> reports() {
        return IntStream.range(0, members.size())
                .mapToObj(i -> report(members.get(i), histories.get(Math.min(i, histories.size() - 1)))).toList();
    }

    Agreement decide() {
        return Decision.of(Admission.of(reports()));
    }

    private NodeReport report(String member, VotingHistory history) {
        char node = member.charAt(0);
        boolean running = !member.contains("*") && !history.isBlank();
        boolean overrides = member.contains("!");
        var settings = settings(node);
        long last = 1 + Math.max(1, takeover.victims().stream().mapToLong(Holder::since).max().orElse(0));
        var voting = new VotingReport(history, false, VotingHistory.BLANK, settings, fencings,
                overrides ? List.of(VoteChange.expected(1, Notation.id(node), 1)) : orders, takeover,
                member.contains("^") ? List.of(Notation.name(node)) : List.of(), running ? last : 0,
                0, member.contains("$") ? 1 : 0, SelfFencing.NONE, keepers,
                false, false, member.chars().filter(mark -> mark == '#').count(), !member.contains("="));
        return new NodeReport(new Peer(member), Notation.id(node), Notation.name(node), member.contains("*") ? 2 : 1,
                "test", 1, settings.expected(), file.contains("two_node"), -1, running || member.contains("%"),
                member.contains("+"), running && !overrides, last, last, takeover.members(), 1, new TreeMap<>(),
                List.of(), 1000, known, rules(member), file.contains("wait_for_all"), voting);
    }

    private static int rules(String member) {
        if (member.contains("<")) {
            return member.contains("<<") ? 0 : 1;
        }
        if (member.contains("?")) {
            return NodeReport.LAST_RELEASE;
        }
        if (member.contains("&")) {
            return NodeReport.BEFORE_LAST_RELEASE;
        }
        return member.contains("~") ? NodeReport.FIRST_WITH_RECORDS : NodeReport.RULES;
    }

    private VoteSettings settings(char node) {
        var votes = file.getFirst().chars().map(digit -> digit - '0').toArray();
        var nodes = IntStream.range(0, votes.length - 1)
                .mapToObj(i -> new ConfiguredNode(Notation.id('a' + i), Notation.name('a' + i), votes[i])).toList();
        int expected = value("expected_votes=").orElse(IntStream.of(votes).sum());
        return new VoteSettings(nodes, votes[nodes.size()], votes[node - 'a'], expected, file.contains("clean_start"),
                file.contains("last_node_standing"), file.contains("watchdog"), file.contains("wait_for_all"));
    }

    private Optional<Integer> value(String prefix) {
        return file.stream().filter(word -> word.startsWith(prefix)).findFirst()
                .map(word -> Integer.parseInt(word.substring(prefix.length())));
    }
}
