package org.quorate.cman.group;

import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.util.TimeScheduler;

/**
 * JGroups' search for other partitions, which rests while all nodes are in one view. Without multicast, each of its
 * rounds costs three packets for each pair of nodes.
 *
 * <p>A partition leaves somebody with a smaller view. That node searches at the full pace, and so does whoever hears
 * it. To neighbours with JGroups' own {@code MERGE3} this is one of them.
 */
final class PartitionSearch extends MERGE3 {
    private final SearchPace pace = new SearchPace();
    private volatile int nodes;

    PartitionSearch(int nodes) {
        this.nodes = nodes;
        id = ClassConfigurator.getProtocolId(MERGE3.class);
    }

    /** cluster.conf has so many nodes now. */
    void useNodes(int configured) {
        nodes = configured;
    }

    /** JGroups calls this for each view. */
    @Override
    protected synchronized void startInfoSender() {
        pace.alert();
        if (!isInfoSenderRunning()) {
            info_sender_future = timer.scheduleWithDynamicInterval(new Announcements(), false);
        }
    }

    @Override
    protected void addInfo(Address sender, ViewId theirs, String name, PhysicalAddress address) {
        super.addInfo(sender, theirs, name, address);
        var own = view;
        if (own != null && !own.getViewId().equals(theirs) && pace.alert()) {
            timer.execute(this::sendInfo, false);
        }
    }

    private final class Announcements implements TimeScheduler.Task {
        private final TimeScheduler.Task usual = info_sender;

        @Override
        public void run() {
            if (pace.next(view.size() >= nodes)) {
                usual.run();
            }
        }

        @Override
        public long nextInterval() {
            return usual.nextInterval();
        }
    }
}
