package org.quorate.prediction;

import java.util.List;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;

/** The time limits that rgmanager would put on agents' calls under a draft, in the order of the question. */
public record DraftLimits(List<Limit> all) {
    /** The question. */
    public record Request(byte[] draft, List<Timed> calls) {}
}
