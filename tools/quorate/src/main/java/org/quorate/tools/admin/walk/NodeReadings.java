package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.health.ClusterStatus;
import org.quorate.health.read.StatusReader;
import org.quorate.prediction.Prediction;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.cman.MemberState;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.core.Boots;
import org.quorate.tools.core.Members;
import org.quorate.tools.core.ResetEvent;
import org.quorate.tools.core.ResetRules;
import org.quorate.walk.WalkStep;
import org.quorate.wire.RefusedException;

/** Reads from the daemons what a step must know that takes its node away. */
record NodeReadings(StepContext context) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    private String node() {
        return context.step().node();
    }

    Optional<String> obstacle() throws IOException {
        return context.step().kind() == WalkStep.Kind.CRASH ? context.wellness().obstacle()
                : context.wellness().obstacleWithout(node());
    }

    ResetEvent.Predicted loss(Prediction prediction) throws IOException {
        return new ResetEvent.Predicted(
                context.status().nodes().stream().anyMatch(one -> one.name().equals(node()) && one.maintenance()),
                Effect.of(prediction).objections());
    }

    ResetEvent.NodesSeen nodes() throws IOException {
        var boots = boots();
        var status = context.status();
        var joined = new TreeMap<String, Long>();
        status.nodes().stream().filter(ClusterStatus.Node::member)
                .forEach(one -> joined.put(one.name(), one.joinedAtMs()));
        return new ResetEvent.NodesSeen(boots, new Members(joined),
                status.nodes().stream().filter(ClusterStatus.Node::rgmanager).map(ClusterStatus.Node::name).toList());
    }

    Members members() throws IOException {
        var joined = new TreeMap<String, Long>();
        try (var cman = new StatusReader(context.paths(),
                new StatusReader.Options(ActiveConfig.PROGRAM, ANSWER_LIMIT, Optional.empty()))) {
            cman.nodes().stream().filter(one -> one.is(MemberState.MEMBER) || one.is(MemberState.LEAVING))
                    .forEach(one -> joined.put(one.name(), one.joinedAtMillis()));
        }
        return new Members(joined);
    }

    Boots boots() throws IOException {
        var boots = new TreeMap<String, String>();
        try {
            new LocalDaemon<>(context.paths().socket("ccsd"), CcsProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new CcsRequest.ProbesQuery(ANSWER_LIMIT.toMillis())).stream()
                    .flatMap(reply -> reply.members().stream())
                    .filter(one -> !one.boot().isEmpty()).forEach(one -> boots.put(one.node(), one.boot()));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
        return new Boots(boots);
    }

    /** What is missing until the node has booted since the step began, and takes part again. */
    Optional<String> whyNotBack() throws IOException {
        return new ResetRules(context.step()).whyNotBack(nodes(), context.mark());
    }
}
