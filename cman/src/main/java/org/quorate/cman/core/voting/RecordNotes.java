package org.quorate.cman.core.voting;

import java.util.List;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Positional;

/**
 * Facts that each voting record hands on to the next, and that do not bear on quorum. A quorum disk and a file of
 * release 0.3.0 keep a record without them.
 *
 * @param keepers  of rgmanager's stored values
 * @param excluded the nodes that an override has left out, and that have not been members since; ordered by name
 */
public record RecordNotes(Keepers keepers, List<NodeName> excluded) implements Positional {
    /** No notes. */
    public static final RecordNotes NONE = new RecordNotes(Keepers.NONE, List.of());

    public RecordNotes {
        excluded = excluded.stream().distinct().sorted().toList();
    }
}
