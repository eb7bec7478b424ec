package org.quorate.cman.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.quorate.protocol.cman.Link;

/**
 * The state of both links to each member. A link is down if heartbeats keep arriving on the other one only, here or at
 * the member. No time is measured, so neither a pause nor a dead member looks like a lost link. Thread-safe.
 *
 * <p>The padding of a heartbeat says what its sender misses: {@code 1:u8 (CRC-32 of a node name:u32 links:u8)* 0...},
 * with one bit for each link. It is all zeros from a node without a second link.
 */
final class LinkHealth {
    /** Heartbeats in a row that a link must miss to be down, and pass to be up again. */
    static final int MISSED = 3;
    static final int PASSED = 2;

    private static final byte TWO_LINKS = 1;
    private static final int ENTRY_BYTES = Integer.BYTES + 1;

    private final int self;
    private final SortedMap<String, Member> members = new TreeMap<>();

    /**
     * One link to one member.
     *
     * @param state as in {@link Link}
     * @param cause which direction fails; empty unless it is down
     */
    record State(String state, long sinceMillis, String cause) {
        static final State UNKNOWN = new State(Link.UNKNOWN, 0, "");
    }

    /** A link has entered another state. */
    record Change(String node, int link, State before, State now) {}

    private static final class Member {
        private final List<Path> links = List.of(new Path(), new Path());
        /** Whether its last heartbeat said that it uses no second link. */
        private boolean oneLink;
    }

    private static final class Path {
        /** Whether a heartbeat has arrived since the last tick. */
        private boolean arrived;
        /** Ticks in a row with an arrival if positive; if negative, with an arrival on the other link only. */
        private int run;
        private boolean missedHere;
        private boolean missedThere;
        private State state = State.UNKNOWN;

        void count() {
            run = arrived ? Math.clamp(run + 1L, 1, PASSED) : Math.clamp(run - 1L, -MISSED, -1);
            missedHere = run == -MISSED || (missedHere && run < PASSED);
        }

        State next(long nowMillis) {
            if (missedHere || missedThere) {
                return enter(Link.DOWN, missedHere ? "no heartbeats arrive from there" : "heartbeats do not get there",
                        nowMillis);
            }
            return run > 0 || state.state().equals(Link.UP) ? enter(Link.UP, "", nowMillis) : state;
        }

        State enter(String next, String cause, long nowMillis) {
            return new State(next, next.equals(state.state()) ? state.sinceMillis() : nowMillis, cause);
        }
    }

    LinkHealth(String self) {
        this.self = checksum(self);
    }

    private static int checksum(String node) {
        var sum = new CRC32();
        sum.update(node.getBytes(UTF_8));
        return (int) sum.getValue();
    }

    /** Follows these members, and forgets all others. */
    synchronized void follow(Collection<String> others) {
        members.keySet().retainAll(others);
        others.forEach(node -> members.computeIfAbsent(node, _ -> new Member()));
    }

    /** A copy of a heartbeat has arrived on link 1 or 2. */
    synchronized void arrived(String node, int link) {
        var member = members.get(node);
        if (member != null) {
            member.links.get(link - 1).arrived = true;
        }
    }

    /** Reads the padding of a member's heartbeat. */
    synchronized void read(String node, ByteBuffer padding) {
        var member = members.get(node);
        if (member == null) {
            return;
        }
        member.oneLink = !padding.hasRemaining() || padding.get() != TWO_LINKS;
        int missed = 0;
        while (!member.oneLink && padding.remaining() >= ENTRY_BYTES) {
            boolean ours = padding.getInt() == self;
            int links = padding.get();
            missed |= ours ? links : 0;
        }
        member.links.getFirst().missedThere = (missed & 1) != 0;
        member.links.getLast().missedThere = (missed & 2) != 0;
    }

    /** Fills the padding of this node's heartbeat. */
    synchronized void write(ByteBuffer padding) {
        padding.put(TWO_LINKS);
        members.forEach((node, member) -> {
            int missed = (member.links.getFirst().missedHere ? 1 : 0) | (member.links.getLast().missedHere ? 2 : 0);
            if (missed != 0 && padding.remaining() >= ENTRY_BYTES) {
                padding.putInt(checksum(node)).put((byte) missed);
            }
        });
    }

    /** Judges the arrivals since the last call, which is made once for each of this node's own heartbeats. */
    synchronized List<Change> tick(long nowMillis) {
        var changes = new ArrayList<Change>();
        members.forEach((node, member) -> {
            if (member.links.stream().anyMatch(path -> path.arrived)) {
                for (int link = 1; link <= member.links.size(); link++) {
                    var path = member.links.get(link - 1);
                    var before = path.state;
                    judge(path, link == 2 && member.oneLink, nowMillis);
                    if (!path.state.state().equals(before.state())) {
                        changes.add(new Change(node, link, before, path.state));
                    }
                }
            }
        });
        return changes;
    }

    private static void judge(Path path, boolean unused, long nowMillis) {
        if (unused) {
            path.run = 0;
            path.missedHere = false;
            path.state = path.enter(Link.UNUSED, "", nowMillis);
        } else {
            path.count();
            path.state = path.next(nowMillis);
        }
        path.arrived = false;
    }

    synchronized State state(String node, int link) {
        var member = members.get(node);
        return member == null ? State.UNKNOWN : member.links.get(link - 1).state;
    }
}
