package org.quorate.rgmanager.core.central;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/** The next step in handling an event; {@code EventRun} interprets it. */
public sealed interface EventStep {
    /** Nothing more; {@code code} is what came out: a node id, 0, or one of {@link ScriptCodes}. */
    record Over(int code) implements EventStep {}

    /** The script is to get the answer to its call. */
    record Reply(String line) implements EventStep {}

    /**
     * A member, perhaps this one, is to do something; it answers
     * {@link org.quorate.protocol.rgmanager.ServiceResult#NO_NODE} if it is not there any more.
     */
    record Order(int member, ServiceRequest request, ServiceName service, int target, Function<Answer, EventStep> then)
            implements EventStep {}

    /** What comes next is to be looked at anew: keeps long lists of services from nesting. */
    record Then(Supplier<EventStep> next) implements EventStep {}

    /** Nothing is to be done for a while. */
    record Pause(Duration length, Supplier<EventStep> then) implements EventStep {}

    /** Something is to be logged. */
    record Say(Loudness loudness, String line, Supplier<EventStep> then) implements EventStep {}

    /** How much a line matters: the levels of syslog(3), the least first. */
    enum Loudness {
        /** Why something was decided. */
        DEBUG,
        /** Something happened. */
        INFO,
        /** Something happened that not everybody expects. */
        NOTICE,
        /** Something is odd. */
        WARNING,
        /** Something failed. */
        ERR,
        /** Something failed that matters. */
        CRIT,
        /** Somebody has to act. */
        ALERT,
        /** Nothing works. */
        EMERG
    }
}
