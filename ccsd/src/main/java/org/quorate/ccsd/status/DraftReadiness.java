package org.quorate.ccsd.status;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.agents.ready.AgentReadiness;
import org.quorate.config.ClusterConfig;
import org.quorate.system.Paths;
import org.quorate.wire.internal.DraftTest;

/** This node's readiness tests, applied to a cluster.conf that is not in force. Any thread may ask. */
record DraftReadiness(Paths paths, String node, MissingPrograms programs, AgentReadiness agents) {
    static final Duration LIMIT = Duration.ofSeconds(100);
    /** The rest of the time is for the report of the agents that have answered. */
    private static final Duration AGENTS_LIMIT = Duration.ofSeconds(90);

    DraftTest of(ClusterConfig active, ClusterConfig draft) {
        var task = new FutureTask<>(() -> compare(active, draft));
        // A virtual thread would hang together with its carrier.
        Thread.ofPlatform().daemon().name("test-draft").start(task);
        return new TimedRound(LIMIT).result(task)
                .orElse(DraftTest.none(node, "its files were not read; a mount or an agent may hang"));
    }

    private DraftTest compare(ClusterConfig active, ClusterConfig draft) throws IOException, InterruptedException {
        var asked = agents.ofDraft(active.root(), draft.root(), AGENTS_LIMIT);
        var known = faults(Inspection.of(active, node, paths, programs).and(asked.active().found()))
                .collect(Collectors.toSet());
        return new DraftTest(node, faults(Inspection.of(draft, node, paths, programs).and(asked.draft().found()))
                .map(one -> new DraftTest.Fault(one.service(), one.line(), one.blocksStart(), !known.contains(one)))
                .toList(), asked.draft().untested());
    }

    private Stream<DraftTest.Fault> faults(Inspection found) {
        return Stream.of(
                found.lacks().stream().map(one -> fault(one.service(), node + " has no " + one.what(), true)),
                found.obstacles().stream().map(one -> fault(one.service(), "on " + node + ", " + one.why(), true)),
                found.atBoot().stream().map(one -> fault(one.service(), "a part of " + one.service()
                        + " starts at boot on " + node + ", by " + one.what(), false)),
                found.fencing().stream().map(one -> fault("", one.why(), false))).flatMap(some -> some).distinct();
    }

    private static DraftTest.Fault fault(String service, String line, boolean blocksStart) {
        return new DraftTest.Fault(service, line, blocksStart, false);
    }
}
