package org.quorate.cman.core.voting;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * Records as the tables write them: NUMBER:VOTES:MEMBERS[:VICTIMS], after a ? while pending. The nodes are a, b, c and
 * so on, in their first start. VOTES has a digit for each node, and one more for the quorum disk.
 */
public final class Notation {

    private Notation() {}

    public static VotingRecord record(String text) {
        var parts = text.replace("?", "").split(":", -1);
        long number = Long.parseLong(parts[0]);
        int nodes = parts[1].length() - 1;
        var votes = new TreeMap<String, Integer>();
        IntStream.range(0, nodes).forEach(i -> votes.put(name('a' + i).name(), parts[1].charAt(i) - '0'));
        return new VotingRecord(number, new VoteTable(votes, parts[1].charAt(nodes) - '0', 0, "", 0),
                parts[2].chars().mapToObj(node -> new Start(id(node), name(node), 1)).toList(),
                parts.length < 4 ? List.of() : parts[3].chars().mapToObj(node -> holder(node, number - 1)).toList());
    }

    /** Records with blanks between them, or a dash for none. */
    public static VotingHistory history(String text) {
        var records = Stream.of(text.strip().split(" ")).filter(one -> !one.equals("-"))
                .collect(Collectors.partitioningBy(one -> one.startsWith("?"),
                        Collectors.mapping(Notation::record, Collectors.toList())));
        return new VotingHistory(records.get(false), records.get(true));
    }

    public static Holder holder(int letter, long since) {
        return new Holder(id(letter), name(letter), 1, since);
    }

    public static NodeId id(int letter) {
        return new NodeId(letter - 'a' + 1);
    }

    public static NodeName name(int letter) {
        return new NodeName(Character.toString(letter));
    }

    /** The names written together, or a dash for none. */
    public static String names(Stream<NodeName> names) {
        String all = names.map(NodeName::name).collect(Collectors.joining());
        return all.isEmpty() ? "-" : all;
    }
}
