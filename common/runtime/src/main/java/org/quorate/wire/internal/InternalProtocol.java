package org.quorate.wire.internal;

import java.util.Optional;
import org.quorate.protocol.rgmanager.OrderProtocol;
import org.quorate.wire.Frame;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;

/** The numbers of the internal messages on the wire. All daemons share them, and each answers only its own. */
public final class InternalProtocol {
    /** The lowest number of an internal message. The protocols of the API stay below it. */
    public static final int FIRST = 0x8000;
    /** All internal messages. There are no events: a client that waits for something asks, and is answered late. */
    public static final Protocol<InternalRequest, InternalReply, Void> MESSAGES = new Protocol<>(
            new Messages<InternalRequest>()
                    .with(FIRST, InternalRequest.ExclusionsQuery.class)
                    .with(FIRST + 1, InternalRequest.ProbesQuery.class)
                    .with(FIRST + 2, InternalRequest.OwnProbesQuery.class)
                    .with(FIRST + 3, InternalRequest.WatchdogQuery.class)
                    .with(FIRST + 4, InternalRequest.FenceTestsQuery.class)
                    .with(FIRST + 5, InternalRequest.TestFencing.class)
                    .with(FIRST + 6, InternalRequest.FencingTested.class)
                    .with(FIRST + 7, InternalRequest.FactsQuery.class)
                    .with(FIRST + 8, InternalRequest.TestDraft.class)
                    .with(FIRST + 9, InternalRequest.ResourcesQuery.class)
                    .with(FIRST + 10, InternalRequest.ChangeQuery.class)
                    .with(FIRST + 11, InternalRequest.SilencesQuery.class)
                    .with(FIRST + 12, InternalRequest.ValueQuery.class)
                    .with(FIRST + 13, InternalRequest.SetValue.class)
                    .with(FIRST + 20, InternalRequest.EventsQuery.class)
                    .with(FIRST + 21, InternalRequest.KeepEvents.class)
                    .with(FIRST + 22, InternalRequest.OwnEventsQuery.class)
                    .with(FIRST + 40, InternalRequest.MarginsQuery.class)
                    .with(FIRST + 41, InternalRequest.PeaksSeen.class)
                    .with(FIRST + 42, InternalRequest.LimitsQuery.class)
                    .with(FIRST + 50, InternalRequest.VictimQuery.class)
                    .with(FIRST + 51, InternalRequest.IgnoreAnswers.class)
                    .with(FIRST + 60, InternalRequest.ReportCutOff.class)
                    .with(FIRST + 14, InternalRequest.FencingTimed.class),
            new Messages<InternalReply>()
                    .with(FIRST, InternalReply.Exclusions.class)
                    .with(FIRST + 1, InternalReply.Probes.class)
                    .with(FIRST + 2, InternalReply.OwnProbes.class)
                    .with(FIRST + 3, InternalReply.Watchdog.class)
                    .with(FIRST + 4, InternalReply.FenceTests.class)
                    .with(FIRST + 5, InternalReply.Untested.class)
                    .with(FIRST + 6, InternalReply.Facts.class)
                    .with(FIRST + 7, InternalReply.DraftTests.class)
                    .with(FIRST + 8, InternalReply.Resources.class)
                    .with(FIRST + 9, InternalReply.ChangeState.class)
                    .with(FIRST + 10, InternalReply.Silences.class)
                    .with(FIRST + 20, InternalReply.Events.class)
                    .with(FIRST + 40, InternalReply.MarginsKept.class)
                    .with(FIRST + 41, InternalReply.Limits.class)
                    .with(FIRST + 50, InternalReply.VictimRuns.class)
                    .with(FIRST + 60, InternalReply.Noted.class)
                    .with(FIRST + 11, InternalReply.Value.class),
            new Messages<>());
    /** The refusal of an internal request that a daemon does not know. The connection stays open. */
    public static final Refused UNKNOWN = new Refused("ENOTSUP", "this daemon does not know the request",
            "if it has been upgraded, restart it");

    private InternalProtocol() {}

    /** Whether a frame carries an internal message, known or not. */
    public static boolean isInternal(Frame frame) {
        return frame.type() >= FIRST;
    }

    /** The request in a frame; empty if this release cannot read it, as when a later one has sent it. */
    public static Optional<InternalRequest> request(Frame frame) {
        try {
            return Optional.of(frame.type() < OrderProtocol.FIRST ? MESSAGES.requests().message(frame)
                    : new InternalRequest.Order(OrderProtocol.LOCAL.requests().message(frame)));
        } catch (MalformedFrameException _) {
            return Optional.empty();
        }
    }
}
