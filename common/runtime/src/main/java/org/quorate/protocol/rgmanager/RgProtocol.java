package org.quorate.protocol.rgmanager;

import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;

/** The numbers of rgmanager's messages on the wire. */
public final class RgProtocol {
    /** What may be said on {@code rgmanager.sock}. */
    public static final Protocol<RgRequest, RgReply, RgEvent> LOCAL = new Protocol<>(
            new Messages<RgRequest>()
                    .with(1, RgRequest.ServicesQuery.class)
                    .with(2, RgRequest.ManagersQuery.class)
                    .with(3, RgRequest.LockQuery.class)
                    .with(4, RgRequest.SetLock.class)
                    .with(5, RgRequest.Act.class)
                    .with(6, RgRequest.Subscribe.class)
                    .with(7, RgRequest.EffectQuery.class)
                    .with(8, RgRequest.ExplainQuery.class)
                    .with(9, RgRequest.AgreedQuery.class)
                    .with(10, RgRequest.InstancesQuery.class)
                    .with(11, RgRequest.SnapshotQuery.class)
                    .with(12, RgRequest.AskTurn.class)
                    .with(0x8007, RgRequest.FactsQuery.class)
                    .with(0x8009, RgRequest.ResourcesQuery.class)
                    .with(0x800C, RgRequest.ValueQuery.class)
                    .with(0x800D, RgRequest.SetValue.class)
                    .with(0x802A, RgRequest.LimitsQuery.class)
                    .with(0xC000, ServiceOrder.CheckSettled.class)
                    .with(0xC001, ServiceOrder.Ban.class)
                    .with(0xC002, ServiceOrder.LiftBan.class)
                    .with(0xC003, ServiceOrder.ResetFailures.class)
                    .with(0xC004, ServiceOrder.RestartResource.class)
                    .with(0xC005, ServiceOrder.SetManaged.class)
                    .with(0xC006, ServiceOrder.HandsOff.class)
                    .with(0xC007, ServiceOrder.HandsOn.class)
                    .with(0xC008, ServiceOrder.ApplyUpdate.class)
                    .with(0xC009, ServiceOrder.ApplyUpdates.class)
                    .with(0xC00A, ServiceOrder.Probe.class)
                    .with(0xC00B, ServiceOrder.CheckChange.class)
                    .with(0xC00C, ServiceOrder.Lasting.class)
                    .with(0xC00D, ServiceOrder.CopyOrders.class)
                    .with(0xC00E, ServiceOrder.CopyBans.class)
                    .with(0xC00F, ServiceOrder.ShutDown.class)
                    .with(0xC010, ServiceOrder.RunChecks.class)
                    .with(0xC011, ServiceOrder.Overrule.class)
                    .with(0xC012, ServiceOrder.AcceptDisk.class)
                    .with(0xC013, ServiceOrder.EndCopy.class)
                    .with(0xC014, ServiceOrder.Reload.class)
                    .with(0xC015, ServiceOrder.NotePause.class),
            new Messages<RgReply>()
                    .with(1, RgReply.Services.class)
                    .with(2, RgReply.Managers.class)
                    .with(3, RgReply.Locked.class)
                    .with(4, RgReply.Ended.class)
                    .with(5, RgReply.Effect.class)
                    .with(6, RgReply.Explained.class)
                    .with(7, RgReply.Instances.class)
                    .with(8, RgReply.Snapshot.class)
                    .with(9, RgReply.TurnAnswer.class)
                    .with(0x8006, RgReply.Facts.class)
                    .with(0x8008, RgReply.Resources.class)
                    .with(0x800B, RgReply.Value.class)
                    .with(0x8029, RgReply.Limits.class),
            new Messages<RgEvent>()
                    .with(1, RgEvent.ServiceChanged.class));

    private RgProtocol() {}
}
