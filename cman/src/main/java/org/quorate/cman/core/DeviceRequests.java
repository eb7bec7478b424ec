package org.quorate.cman.core;

import java.util.List;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEffect.Warn;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.cman.core.state.MembershipEvent.DeviceOverdue;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.time.Moment;

/** Requests from this node's quorum device daemon. */
final class DeviceRequests {
    private final LocalMember me;
    private final ClientRequests requests;
    private final DiskLease disk;

    DeviceRequests(LocalMember me, ClientRequests requests, DiskLease disk) {
        this.me = me;
        this.requests = requests;
        this.disk = disk;
    }

    List<MembershipEffect> register(ClientAsked asked, String name, int votes) {
        var device = me.device();
        if (device.registered() && !device.name().equals(name)) {
            return ClientRequests.refuse(asked, "EBUSY", "the quorum device is " + device.name() + " already");
        }
        if (requests.idOf(name).isPresent()) {
            return ClientRequests.refuse(asked, "EALREADY", name + " is the name of a node");
        }
        if (name.isEmpty() || votes < 0 || votes > VoteCommands.MOST_VOTES) {
            return ClientRequests.refuse(asked, "EINVAL", "a quorum device has a name and 0 to "
                    + VoteCommands.MOST_VOTES + " votes");
        }
        device.register(name, votes);
        me.hasNews();
        return List.of(ClientRequests.done(asked));
    }

    List<MembershipEffect> poll(ClientAsked asked, boolean alive, Moment now) {
        var device = me.device();
        if (!device.registered()) {
            return ClientRequests.refuse(asked, "EINVAL", "there is no quorum device");
        }
        boolean changed = device.poll(alive, now);
        if (!changed) {
            return List.of(ClientRequests.done(asked));
        }
        me.hasNews();
        return alive
                ? List.of(ClientRequests.done(asked), new WakeAt(now.plus(me.settings().devicePoll()),
                        new DeviceOverdue()))
                : List.of(ClientRequests.done(asked));
    }

    List<MembershipEffect> lease(ClientAsked asked, CmanRequest.LeaseDevice lease, Moment now) {
        if (lease.name().isEmpty() || requests.idOf(lease.name()).isPresent()) {
            return ClientRequests.refuse(asked, "EINVAL", "a quorum device needs a name that no node has");
        }
        var end = disk.renew(lease, now);
        return now.isBefore(end)
                ? List.of(ClientRequests.done(asked), new WakeAt(end, new MembershipEvent.DiskOverdue()))
                : List.of(ClientRequests.done(asked));
    }

    List<MembershipEffect> unregister(ClientAsked asked) {
        if (!me.device().registered()) {
            return ClientRequests.refuse(asked, "EINVAL", "there is no quorum device");
        }
        if (me.device().alive()) {
            return ClientRequests.refuse(asked, "EBUSY", "the quorum device is alive");
        }
        me.device().unregister();
        disk.drop();
        me.hasNews();
        return List.of(ClientRequests.done(asked));
    }

    /** The device may be silent. */
    List<MembershipEffect> overdue(Moment now) {
        var device = me.device();
        var limit = me.settings().devicePoll();
        if (device.lost(now, limit)) {
            device.poll(false, now);
            me.hasNews();
            return List.of(new Warn("lost the quorum device " + device.name() + ": not heard of for "
                    + limit.toMillis() + " ms"));
        }
        return device.alive() ? List.of(new WakeAt(device.heard().plus(limit), new DeviceOverdue())) : List.of();
    }
}
