package org.quorate.protocol.cman;

import java.nio.ByteBuffer;
import java.util.Optional;

/** What cmand and qdiskd tell each other beside the lease. */
public final class DiskGroups {
    /** The group that qdiskd is in while its node is the last of two, and should outlast the arbiter. */
    public static final String LAST_NODE = "qdisk-last";

    private DiskGroups() {}

    /** cmand's word to its own qdiskd that so many services run on this node. */
    public static CmanEvent.Delivered servicesRun(int count, long epoch, NodeId self) {
        return new CmanEvent.Delivered(CmanRequest.LeaseDevice.GROUP, epoch, self,
                ByteBuffer.allocate(Integer.BYTES).putInt(count).array());
    }

    /** The number in such a word; empty for any other event. */
    public static Optional<Integer> servicesIn(CmanEvent event) {
        return event instanceof CmanEvent.Delivered(var group, _, _, var payload)
                && group.equals(CmanRequest.LeaseDevice.GROUP) && payload.length == Integer.BYTES
                ? Optional.of(ByteBuffer.wrap(payload).getInt()) : Optional.empty();
    }
}
