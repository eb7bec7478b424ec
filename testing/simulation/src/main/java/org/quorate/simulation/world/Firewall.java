package org.quorate.simulation.world;

import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/** Rules that hold back what one program sends from one machine to another, while all else passes. */
public final class Firewall {
    private final TreeMap<String, Integer> rules = new TreeMap<>();

    Firewall() {}

    private static String rule(String program, NodeId from, NodeId to) {
        return program + " " + from + " " + to;
    }

    /** Holds it back from now on; each time is taken back by a {@link #open} of its own. */
    public void close(String program, NodeId from, NodeId to) {
        rules.merge(rule(program, from, to), 1, Integer::sum);
    }

    /** Takes back one closing. */
    public void open(String program, NodeId from, NodeId to) {
        rules.computeIfPresent(rule(program, from, to), (_, times) -> times == 1 ? null : times - 1);
    }

    /** Whether it passes now. */
    public boolean passes(String program, NodeId from, NodeId to) {
        return rules.isEmpty() || !rules.containsKey(rule(program, from, to));
    }
}
