package org.quorate.protocol.rgmanager;

import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;

/** The numbers of the {@link ServiceOrder}s on {@code rgmanager.sock}. */
public final class OrderProtocol {
    /** The lowest number of an order. */
    public static final int FIRST = 0xC000;

    /** Each order is answered with {@link RgReply.Ended}. */
    public static final Protocol<ServiceOrder, RgReply, RgEvent> LOCAL = new Protocol<>(
            new Messages<ServiceOrder>()
                    .with(FIRST, ServiceOrder.CheckSettled.class)
                    .with(FIRST + 1, ServiceOrder.Ban.class)
                    .with(FIRST + 2, ServiceOrder.LiftBan.class)
                    .with(FIRST + 3, ServiceOrder.ResetFailures.class)
                    .with(FIRST + 4, ServiceOrder.RestartResource.class)
                    .with(FIRST + 5, ServiceOrder.SetManaged.class)
                    .with(FIRST + 6, ServiceOrder.HandsOff.class)
                    .with(FIRST + 7, ServiceOrder.HandsOn.class)
                    .with(FIRST + 8, ServiceOrder.ApplyUpdate.class)
                    .with(FIRST + 9, ServiceOrder.ApplyUpdates.class)
                    .with(FIRST + 10, ServiceOrder.Probe.class)
                    .with(FIRST + 11, ServiceOrder.CheckChange.class)
                    .with(FIRST + 12, ServiceOrder.Lasting.class)
                    .with(FIRST + 13, ServiceOrder.CopyOrders.class)
                    .with(FIRST + 14, ServiceOrder.CopyBans.class)
                    .with(FIRST + 15, ServiceOrder.ShutDown.class)
                    .with(FIRST + 16, ServiceOrder.RunChecks.class)
                    .with(FIRST + 17, ServiceOrder.Overrule.class)
                    .with(FIRST + 18, ServiceOrder.AcceptDisk.class),
            RgProtocol.LOCAL.replies(), RgProtocol.LOCAL.events());

    private OrderProtocol() {}
}
