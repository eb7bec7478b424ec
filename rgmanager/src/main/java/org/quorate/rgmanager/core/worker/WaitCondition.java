package org.quorate.rgmanager.core.worker;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.request.RequestStep;

/** The event that a worker waits for, with the step that follows it. */
sealed interface WaitCondition {
    /** Nothing: it is free. */
    record Nothing() implements WaitCondition {}

    /** A job has ended and the next one has not begun; what follows from its end may add to the queue. */
    record BetweenJobs() implements WaitCondition {}

    /** That all members agree; then the step is taken. */
    record Synced(RequestStep step) implements WaitCondition {}

    /** The service's lock. */
    record Lock(RequestStep.Own own) implements WaitCondition {}

    /** That it is known whether its VM may have been sent elsewhere. */
    record Alone(long number, RequestStep.Alone step) implements WaitCondition {}

    /** That its write is heard by all. */
    record Written(RequestStep.Write write, ServiceRecord record, long version) implements WaitCondition {}

    /** The end of a traversal. */
    record Tree(TreeRun run, Function<RequestStep.Outcome, RequestStep> then) implements WaitCondition {}

    /** The end of a single agent, with its exit code and its last lines. */
    record Agent(BiFunction<Integer, String, RequestStep> then) implements WaitCondition {}

    /** An answer of another member. Only a request that starts the service can wait in that member's queue. */
    record Reply(long number, boolean starts) implements WaitCondition {}

    /** That time passes, or the condition holds. */
    record Pause(long number, RequestStep.Await step) implements WaitCondition {}

    /** The end of an agent; then everything is stopped. */
    record AgentToDiscard(Optional<TreeRun> run) implements WaitCondition {}

    /** That everything is stopped. */
    record AllStopped(TreeRun run) implements WaitCondition {}
}
