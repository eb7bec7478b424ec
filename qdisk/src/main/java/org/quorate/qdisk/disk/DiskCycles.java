package org.quorate.qdisk.disk;

import java.io.IOException;
import java.util.Optional;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.time.Moment;

/** An open quorum disk or arbiter. A write that has completed on it is visible to every later read of any node. */
public interface DiskCycles {
    /** Its path or address; any thread may ask. */
    String name();

    /**
     * Writes a block, if any, and then reads all. For one thread; it may hang.
     *
     * @throws IOException with one line for the administrator
     */
    QdiskEvent.DiskRead cycle(Optional<StatusBlock> write, RecordArea area, Moment now) throws IOException;
}
