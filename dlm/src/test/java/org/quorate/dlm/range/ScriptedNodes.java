package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.dlm.range.RangeEffect.Answer;
import org.quorate.dlm.range.RangeEffect.Send;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.MalformedFrameException;

/** The nodes of one lockspace, whose messages travel only when the test says so. */
final class ScriptedNodes {
    private final int limit;
    private final Map<Integer, RangeLocks> nodes = new TreeMap<>();
    private final List<Letter> letters = new LinkedList<>();
    private final List<Answered> answers = new ArrayList<>();
    private int changes;

    record Answered(int node, RangeRequest answer) {}

    private record Letter(int from, int to, RangeMessage message) {}

    /** The members have run their first term. */
    ScriptedNodes(int limit, int... members) {
        this.limit = limit;
        change(members);
    }

    /** The message as its receiver reads it. */
    static RangeMessage transmitted(RangeMessage message) {
        var bytes = message.toBytes();
        if (bytes.length >= 32 * 1024) {
            throw new AssertionError("a message has " + bytes.length + " bytes");
        }
        try {
            return RangeMessage.read(bytes);
        } catch (MalformedFrameException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    RangeLocks node(int node) {
        return nodes.computeIfAbsent(node, _ -> new RangeLocks(new NodeId(node), limit));
    }

    /** Loses the messages that are under way, and runs a new term on all members. */
    void change(int... members) {
        letters.clear();
        changes++;
        Arrays.stream(members).forEach(member -> run(member, members));
        deliver();
    }

    void nextTerm() {
        changes++;
    }

    /** Runs the latest term on one node. */
    void run(int node, int... members) {
        var ids = new TreeSet<>(Arrays.stream(members).mapToObj(NodeId::new).toList());
        carryOut(node, node(node).run(new Term(1, changes), ids));
    }

    /** Unmounts. The node's next call belongs to a new mount. */
    void leave(int node) {
        carryOut(node, nodes.remove(node).leave());
    }

    /** Makes a request, and delivers no message. */
    void begin(int node, RangeRequest request) {
        carryOut(node, node(node).asked(request));
    }

    /** Makes a request, delivers all messages, and removes the answers that all nodes have given. */
    List<Answered> ask(int node, RangeRequest request) {
        begin(node, request);
        deliver();
        return answers();
    }

    /** The answer to a request that causes no other answer. */
    RangeRequest answer(int node, RangeRequest request) {
        var all = ask(node, request);
        if (all.size() != 1) {
            assertThat(all).as("the answers after %s", request).hasSize(1);
        }
        return all.getFirst().answer();
    }

    int result(int node, RangeRequest request) {
        return answer(node, request).result();
    }

    void deliver() {
        while (!letters.isEmpty()) {
            deliver(letters.removeFirst());
        }
    }

    /** Delivers the messages that are now under way in one direction. */
    void deliver(int from, int to) {
        var due = letters.stream().filter(letter -> letter.from() == from && letter.to() == to).toList();
        letters.removeAll(due);
        due.forEach(this::deliver);
    }

    /** Removes the answers that have been given. */
    List<Answered> answers() {
        var given = List.copyOf(answers);
        answers.clear();
        return given;
    }

    private void deliver(Letter letter) {
        carryOut(letter.to(), node(letter.to()).heard(new NodeId(letter.from()), letter.message()));
    }

    private void carryOut(int node, List<RangeEffect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Send send -> letters.add(new Letter(node, send.to().number(), transmitted(send.message())));
                case Answer answer -> answers.add(new Answered(node, answer.answer()));
            }
        }
    }
}
