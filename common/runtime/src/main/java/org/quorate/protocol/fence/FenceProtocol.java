package org.quorate.protocol.fence;

import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;

/** The numbers of fenced's messages on the wire. */
public final class FenceProtocol {
    /** What may be said on {@code fenced.sock}. fenced tells nothing unasked. */
    public static final Protocol<FenceRequest, FenceReply, Void> LOCAL = new Protocol<>(
            new Messages<FenceRequest>()
                    .with(1, FenceRequest.Join.class)
                    .with(2, FenceRequest.Leave.class)
                    .with(3, FenceRequest.DomainQuery.class)
                    .with(4, FenceRequest.Acknowledge.class)
                    .with(5, FenceRequest.BeginOperation.class)
                    .with(6, FenceRequest.EndOperation.class)
                    .with(7, FenceRequest.ServicesRunning.class)
                    .with(8, FenceRequest.Dump.class)
                    .with(9, FenceRequest.FailuresQuery.class)
                    .with(0x8004, FenceRequest.FenceTestsQuery.class)
                    .with(0x8005, FenceRequest.TestFencing.class)
                    .with(0x8006, FenceRequest.FencingTested.class)
                    .with(0x800E, FenceRequest.FencingTimed.class)
                    .with(0x802A, FenceRequest.LimitsQuery.class)
                    .with(0x8032, FenceRequest.VictimQuery.class)
                    .with(0x8033, FenceRequest.IgnoreAnswers.class),
            new Messages<FenceReply>()
                    .with(1, FenceReply.Done.class)
                    .with(2, FenceReply.Granted.class)
                    .with(3, FenceReply.AlreadyFenced.class)
                    .with(4, FenceReply.Domain.class)
                    .with(5, FenceReply.Decisions.class)
                    .with(6, FenceReply.Failures.class)
                    .with(0x8004, FenceReply.FenceTests.class)
                    .with(0x8005, FenceReply.Untested.class)
                    .with(0x8029, FenceReply.Limits.class)
                    .with(0x8032, FenceReply.VictimRuns.class),
            new Messages<>());

    private FenceProtocol() {}
}
