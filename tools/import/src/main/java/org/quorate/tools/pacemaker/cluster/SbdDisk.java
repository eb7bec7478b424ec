package org.quorate.tools.pacemaker.cluster;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/**
 * The shared disk of sbd, which becomes the quorum disk of a pair. It gives the third vote that watchdogs need.
 *
 * @param paths its devices; none if the CIB leaves them to sbd's own file
 */
record SbdDisk(Origin origin, List<String> paths) {
    /** fence_sbd and the plugin external/sbd name their parameter differently, and separate by comma or semicolon. */
    static SbdDisk of(Resource resource) {
        return new SbdDisk(resource.origin(), Stream.of("devices", "sbd_device")
                .flatMap(name -> resource.parameters().get(name).stream())
                .flatMap(list -> Stream.of(list.split("[\\s,;]+")))
                .filter(path -> path.matches("/dev/[\\w./:@+=-]{1,255}")).toList());
    }

    /** The {@code quorumd}, with the steps that the administrator must take and the limits of the result. */
    Tag quorumd(String cluster, Notes notes) {
        String label = cluster + "-qdisk";
        String device = paths.isEmpty() ? "DEVICE" : paths.getFirst();
        Notes own = notes.about(SbdDisk.class);
        own.approximated(origin, "sbd's disk becomes a quorum disk, whose vote replaces two_node. In a split, the node"
                + " without that vote stops its services, or its watchdog resets it");
        own.approximated(origin, "step 1: stop and disable Pacemaker, Corosync and sbd on BOTH nodes. That also"
                + " releases the watchdog, which only one process can open");
        own.approximated(origin, "step 2, and no earlier: with this file in place, run 'mkqdisk -c " + device + " -l "
                + label + "' on one node" + (paths.isEmpty() ? ", with the first SBD_DEVICE of /etc/sysconfig/sbd or"
                        + " /etc/default/sbd" : "") + ". It DESTROYS sbd's header, and an sbd that still runs may then"
                + " reset its node, so no other cluster may use the device. Check with 'mkqdisk -L' on the other node");
        own.approximated(origin, "step 3: if SBD_WATCHDOG_DEV is not /dev/watchdog, correct the watchdog of"
                + " fence_daemon. With multipath or iSCSI, set the token timeout to more than twice the time of a path"
                + " change; it must be at least 10 s, which is the default");
        own.approximated(origin, "not covered: no node can reset the other through the disk, so fence_node and an"
                + " override of quorum need a fence device or fence_ack_manual. Only one disk is used, and while that"
                + " is lost the cluster needs both nodes");
        return own.explain(new Tag("quorumd").set("label", label));
    }
}
