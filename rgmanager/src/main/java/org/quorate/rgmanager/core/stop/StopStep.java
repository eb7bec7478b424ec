package org.quorate.rgmanager.core.stop;

import java.time.Duration;
import java.util.List;

/** What the driver of a {@link StopWait} does next. */
public sealed interface StopStep {
    /** Look at the processes again after this time. */
    record Pause(Duration length) implements StopStep {}

    /** Send SIGTERM to these processes, and look again. */
    record Terminate(List<Long> pids) implements StopStep {}

    /** Send SIGKILL to these processes, and look again. */
    record Kill(List<Long> pids) implements StopStep {}

    /** Run the status check, and give its answer to {@link StopWait#checked}. */
    record Check() implements StopStep {}

    /** The resource is stopped. */
    record Ended() implements StopStep {}

    /** The stop has failed, because these processes have outlived SIGKILL. */
    record Unkillable(List<Long> pids) implements StopStep {}

    /** The stop has failed, because the status check has kept succeeding. */
    record StillActive() implements StopStep {}
}
