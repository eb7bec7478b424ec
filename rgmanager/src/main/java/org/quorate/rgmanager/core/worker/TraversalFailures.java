package org.quorate.rgmanager.core.worker;

import java.util.ArrayList;
import java.util.List;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.LocalFindings;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** The agent calls that have failed in one traversal over a service's tree. */
final class TraversalFailures {
    private final ServiceName service;
    private final CoreContext context;
    private final ServiceConfiguration configuration;
    private final Moment began;
    /** One for each failed call; only appended to. */
    private final List<String> lines = new ArrayList<>();
    /** The failed calls, in the same order. */
    private final List<TraversalStep.RunAgent> calls = new ArrayList<>();

    TraversalFailures(ServiceName service, CoreContext context, ServiceConfiguration configuration) {
        this.service = service;
        this.context = context;
        this.configuration = configuration;
        began = context.now();
    }

    void add(TraversalStep.RunAgent agent, ServicesEvent.AgentEnded ended) {
        String output = ended.output();
        String line = switch (ended.cause()) {
            case EXITED -> agent.failure(ended.exitCode()) + (output.isEmpty() ? "" : ": " + output);
            case TIMED_OUT -> agent.timedOut() + (output.isEmpty() ? "" : "; last output: " + output);
            case CANCELLED -> agent.subject() + " was cancelled";
        };
        boolean exited = ended.cause() == ServicesEvent.AgentEnded.Cause.EXITED;
        if (ended.cause() != ServicesEvent.AgentEnded.Cause.CANCELLED) {
            context.troubles().failed(service, line, new ResourceFailure(context.self(),
                    agent.type() + ":" + agent.name(), agent.operation(),
                    exited ? ResourceFailure.Kind.EXITED : ResourceFailure.Kind.TIMED_OUT,
                    exited ? ended.exitCode() : (int) agent.timeout().toSeconds(), output));
        }
        add(agent, line);
    }

    void add(TraversalStep.RunAgent agent, String line) {
        calls.add(agent);
        lines.add(line);
    }

    /** A resource is left running without a pass of its health check, which a command that waits is to hear. */
    void reportAlarm(String why) {
        context.findings().failed(service, new LocalFindings.Failure(began, configuration.version(), configuration
                .replicated().serviceOf(service) + " runs on " + context.nameOf(context.self()) + ", but " + why));
    }

    String text() {
        return String.join(", ", lines);
    }

    /** The traversal has failed, which a command that waits is to hear. Some agents elect by failing a promotion. */
    void report(Operation operation) {
        if (calls.stream().allMatch(call -> call.operation().equals("promote"))) {
            return;
        }
        switch (operation) {
            case START, CONDITIONAL_START, CONVALESCE -> report(began, configuration.version());
            // An update stops resources by the version before it.
            case STOP, CONDITIONAL_STOP -> report(began, Integer.MAX_VALUE);
            case STATUS -> configuration.root(service).stream().flatMap(TreeNode::subtree)
                    .filter(use -> use.path().equals(calls.getLast().node())).findFirst()
                    .flatMap(use -> use.checks().lastStart()).ifPresent(at -> report(at, configuration.version()));
            case INQUIRY -> { /* it only asks where the service runs */ }
        }
    }

    private void report(Moment since, int version) {
        context.findings().failed(service, new LocalFindings.Failure(since, version, configuration.replicated()
                .serviceOf(service) + " has failed on " + context.nameOf(context.self()) + ": " + text()));
    }
}
