package org.quorate.rgmanager.watch;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** The status checks that run now, so that one that hangs is seen before its timeout. Any thread may call it. */
public final class RunningChecks {
    private static final Duration LEAST = Duration.ofSeconds(10);
    /** A check with a long timeout is expected to be slow, and may take one such part of it. */
    private static final int PARTS = 6;

    private final Clock clock;
    private final Map<ServiceName, Running> running = new ConcurrentSkipListMap<>();

    private record Running(RgReply.OverdueCheck check, Moment since, Duration usual) {}

    public RunningChecks(Clock clock) {
        this.clock = clock;
    }

    /** An agent is called, for a check or for something else. */
    public void began(ServiceName service, RunAgent call) {
        if (List.of("status", "monitor").contains(call.operation())) {
            running.put(service, new Running(new RgReply.OverdueCheck(service, call.type(), System.currentTimeMillis()),
                    clock.now(), Collections.max(List.of(LEAST, call.timeout().dividedBy(PARTS)))));
        }
    }

    public void ended(ServiceName service) {
        running.remove(service);
    }

    /** In the order of the services' names. */
    public List<RgReply.OverdueCheck> overdue() {
        return running.values().stream().filter(one -> one.since().until(clock.now()).compareTo(one.usual()) >= 0)
                .map(Running::check).toList();
    }
}
