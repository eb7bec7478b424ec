package org.quorate.cman.core.voting;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * A history as text, for a node's file and for the quorum disk. A name ends its line.
 *
 * <pre>
 * formed|pending NUMBER DISK-VOTES SPARE-VOTES SOURCE    begins a record
 * votes VOTES NAME
 * tie NAME
 * member ID INCARNATION NAME
 * victim ID INCARNATION SINCE NAME
 * watchdog LEASE-MS TIMEOUT-MS NAME
 * keepers ERA NEEDED                                      from here on the notes, which format 1 lacks
 * keeper ID
 * excluded NAME
 * </pre>
 */
public final class VotingText {
    private VotingText() {}

    public static String write(VotingHistory history) {
        var text = new StringBuilder();
        history.formed().forEach(record -> write(text, "formed", record));
        history.pending().forEach(record -> write(text, "pending", record));
        return text.toString();
    }

    private static void write(StringBuilder text, String state, VotingRecord record) {
        var table = record.votes();
        line(text, state, record.number(), table.disk(), table.spare(), table.source());
        table.nodes().forEach((name, votes) -> line(text, "votes", votes, name));
        if (!table.tieBreaker().isEmpty()) {
            line(text, "tie", table.tieBreaker());
        }
        record.members().forEach(one -> line(text, "member", one.id(), one.incarnation(), one.name()));
        record.victims().forEach(one -> line(text, "victim", one.id(), one.incarnation(), one.since(), one.name()));
        record.watchdogs().forEach((name, one) -> line(text, "watchdog", one.leaseMillis(), one.timeoutMillis(), name));
        var keepers = record.notes().keepers();
        if (!keepers.equals(Keepers.NONE)) {
            line(text, "keepers", keepers.era(), keepers.needed());
        }
        keepers.nodes().forEach(node -> line(text, "keeper", node));
        record.notes().excluded().forEach(name -> line(text, "excluded", name));
    }

    private static void line(StringBuilder text, Object... words) {
        text.append(Stream.of(words).map(Object::toString).collect(Collectors.joining(" "))).append('\n');
    }

    /** The history that a text holds; empty if any line is not understood. */
    public static Optional<VotingHistory> parse(String text) {
        var formed = new ArrayList<VotingRecord>();
        var pending = new ArrayList<VotingRecord>();
        try {
            for (var part : text.isEmpty() ? new String[0] : text.split("(?<=\n)(?=formed |pending )", -1)) {
                (part.startsWith("formed ") ? formed : pending).add(record(List.of(part.split("\n", 0))));
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException _) {
            return Optional.empty();
        }
        var history = new VotingHistory(formed, pending);
        return Optional.of(history).filter(_ -> write(history).equals(text));
    }

    private static VotingRecord record(List<String> lines) {
        var votes = new TreeMap<String, Integer>();
        words(lines, "votes", 3).forEach(words -> votes.put(words[2], Integer.valueOf(words[1])));
        var tieBreaker = words(lines, "tie", 2).map(words -> words[1]).findFirst().orElse("");
        var head = lines.getFirst().split(" ", -1);
        var table = new VoteTable(votes, Integer.parseInt(head[2]), Integer.parseInt(head[3]), tieBreaker,
                Integer.parseInt(head[4]));
        var members = words(lines, "member", 4).map(words ->
                new Start(new NodeId(Integer.parseInt(words[1])), new NodeName(words[3]), Long.parseLong(words[2])));
        var victims = words(lines, "victim", 5).map(words -> new Holder(new NodeId(Integer.parseInt(words[1])),
                new NodeName(words[4]), Long.parseLong(words[2]), Long.parseLong(words[3])));
        var watchdogs = new TreeMap<String, SelfFencing>();
        words(lines, "watchdog", 4).forEach(words ->
                watchdogs.put(words[3], new SelfFencing(Long.parseLong(words[1]), Long.parseLong(words[2]))));
        return new VotingRecord(Long.parseLong(head[1]), table, members.toList(), victims.toList(), watchdogs,
                notes(lines));
    }

    private static RecordNotes notes(List<String> lines) {
        var nodes = words(lines, "keeper", 2).map(words -> Integer.valueOf(words[1])).toList();
        var keepers = words(lines, "keepers", 3)
                .map(words -> new Keepers(Long.parseLong(words[1]), nodes, Integer.parseInt(words[2]))).findFirst();
        return new RecordNotes(keepers.orElse(Keepers.NONE),
                words(lines, "excluded", 2).map(words -> new NodeName(words[1])).toList());
    }

    private static Stream<String[]> words(List<String> lines, String kind, int count) {
        return lines.stream().filter(line -> line.startsWith(kind + " ")).map(line -> line.split(" ", count));
    }
}
