package org.quorate.rgmanager.core.traversal;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The next step of a traversal, for its driver to carry out. */
public sealed interface TraversalStep {
    /**
     * An agent is to be run; the traversal waits for {@link OperationEnded}.
     *
     * @param node        path of the tree node, for display
     * @param agent       file name of the agent in the folder of agents, or its full path
     * @param type        of the resource
     * @param name        of the resource
     * @param operation   first argument of the agent
     * @param arguments   further arguments
     * @param depth       of a status check, else 0
     * @param environment all of it: agents inherit nothing
     * @param timeout     after which the agent is killed and the operation has failed; zero is never
     * @param pidFile     of the resource, as {@link TreeNode#pidFile} gives it
     * @param tracking    what becomes of the processes that it starts
     */
    record RunAgent(String node, String agent, String type, String name, String operation, List<String> arguments,
            int depth, Map<String, String> environment, Duration timeout, Optional<String> pidFile, Tracking tracking)
            implements TraversalStep {
        /** The action of the suite's agents that looks for a resource, whoever has started it. */
        public static final String PROBE = "probe";
        /** Set in the environment of a call for a resource that the cluster need not have started. */
        private static final String PROBE_VARIABLE = "QUORATE_PROBE";
        private static final String IDENTIFY_VARIABLE = "QUORATE_IDENTIFY";
        private static final String FORCE_UNMOUNT = "OCF_RESKEY_force_unmount";
        private static final Duration LONGEST_PROBE = Duration.ofSeconds(20);
        /** A node that loses its quorum waits for the call, and has a minute for its stops. */
        private static final Duration LONGEST_RELOAD = Duration.ofSeconds(30);

        public RunAgent {
            arguments = List.copyOf(arguments);
            environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        }

        /** A call for a resource whose processes nobody knows. */
        public RunAgent(String node, String agent, String type, String name, String operation, List<String> arguments,
                int depth, Map<String, String> environment, Duration timeout) {
            this(node, agent, type, name, operation, arguments, depth, environment, timeout, Optional.empty(),
                    new Tracking.None());
        }

        /**
         * The call of an operation of a node's resource.
         *
         * @param depth     of a status check, else 0
         * @param arguments behind the operation's name, as {@code migrate} has one
         * @return empty if the agent does not declare the operation with that depth; it then counts as done
         */
        public static Optional<RunAgent> of(TreeNode node, String operation, int depth, String... arguments) {
            return node.resource().action(operation, depth).map(action -> call(node, action, arguments));
        }

        /** A single check of a resource that is not expected to run. OCF agents know it by its interval of 0. */
        static Optional<RunAgent> probe(TreeNode node) {
            return node.resource().action("status", 0).map(check ->
                    call(node, new ActionRule(check.name(), 0, check.timeout(), Duration.ZERO, check.meant()))
                            .tracked(new Tracking.None()));
        }

        /** The call that tells whether a resource is active: its agent's own probe, or else a single check. */
        public static Optional<RunAgent> search(TreeNode node) {
            return node.resource().action("status", 0).map(check -> check.limit(node.enforceTimeouts()))
                    .map(limit -> limit.isZero() || limit.compareTo(LONGEST_PROBE) > 0 ? LONGEST_PROBE : limit)
                    .map(limit -> call(node, new ActionRule(node.resource().rule().probes() ? PROBE : "status", 0,
                            limit, Duration.ZERO, true)));
        }

        /** The call that has a running resource read its files again. Agents need not declare it. */
        public static RunAgent reload(TreeNode node) {
            return call(node, new ActionRule("reload", 0, LONGEST_RELOAD, Duration.ZERO, true));
        }

        /** The call that tries a health check for a moment. Its agent is the check's target. */
        public static RunAgent health(TreeNode node, HealthCheck check) {
            return new RunAgent(node.path(), check.target(), node.resource().type(), node.resource().name(),
                    HealthCheck.OPERATION, List.of(), 0, Collections.emptySortedMap(), check.timeout());
        }

        public boolean isHealthCheck() {
            return operation.equals(HealthCheck.OPERATION);
        }

        /** The same call, marked so that "not running" is logged as no error, and no process is watched. */
        public RunAgent asProbe() {
            return with(PROBE_VARIABLE, "1").tracked(new Tracking.None());
        }

        /** The same probe, which is to tell an identity even if that costs time. */
        public RunAgent identifying() {
            return with(IDENTIFY_VARIABLE, "1");
        }

        /** The same probe, which also looks for the object with this identity under any other name. */
        public RunAgent lookingFor(String identity) {
            return with("QUORATE_OWNER_IDENTITY", identity);
        }

        /** The same stop, marked as one on a node that has no reason to think that it runs the resource. */
        public RunAgent asPrecaution() {
            return with("QUORATE_PRECAUTION", "1");
        }

        /** The same stop, marked as one whose failure gets the node fenced or rebooted. Any other means is milder. */
        public RunAgent asLastResort() {
            boolean sparesUsers = "Filesystem".equals(environment.get("OCF_RESOURCE_TYPE"))
                    && !environment.getOrDefault(FORCE_UNMOUNT, "true").matches("safe|move|true");
            return (sparesUsers ? with(FORCE_UNMOUNT, "true") : this).with("QUORATE_STOP_OR_FENCE", "1");
        }

        public boolean isProbe() {
            return environment.containsKey(PROBE_VARIABLE);
        }

        private static RunAgent call(TreeNode node, ActionRule action, String... arguments) {
            Resource resource = node.resource();
            return new RunAgent(node.path(), resource.rule().agent(), resource.type(), resource.name(),
                    resource.rule().api().word(action.name()), List.of(arguments), action.depth(),
                    AgentEnvironment.of(node, action), action.limit(node.enforceTimeouts()), node.pidFile(),
                    Tracking.of(node, action));
        }

        /** The same call with another rule for its processes. */
        public RunAgent tracked(Tracking other) {
            return new RunAgent(node, agent, type, name, operation, arguments, depth, environment, timeout, pidFile,
                    other);
        }

        /** The same call with one more variable in its environment. */
        public RunAgent with(String variable, String value) {
            return with(Collections.singletonMap(variable, value));
        }

        /** The same call with more variables in its environment, and in that of the check after a stop. */
        public RunAgent with(Map<String, String> variables) {
            var more = new LinkedHashMap<>(environment);
            more.putAll(variables);
            return new RunAgent(node, agent, type, name, operation, arguments, depth, more, timeout, pidFile,
                    tracking instanceof Tracking.Ending ending ? ending.withCheck(check -> check.with(variables))
                            : tracking);
        }

        /** What rg_test prints in its place where nothing is to be run. */
        public String line() {
            return "[" + operation + "] " + type + ":" + name;
        }

        /** The call as log lines name it. */
        public String subject() {
            return operation + " on " + type + " \"" + name + "\"";
        }

        /** What is logged where the agent ends with something other than 0. */
        public String failure(int exitCode) {
            return subject() + " returned " + exitCode + " (" + AgentExit.text(type, exitCode) + ")";
        }

        /** What is logged where the time limit passes, with the setting that changes it. */
        public String timedOut() {
            return subject() + " timed out after " + timeout.toSeconds() + " s (to allow more, set <action name=\""
                    + operation + (depth == 0 ? "" : "\" depth=\"" + depth) + "\" timeout=\"...\"/>)";
        }
    }

    /** Something is to be said; then the traversal is to be continued. */
    record Announce(String line) implements TraversalStep {}

    /** Something is to be complained about; then the traversal is to be continued. */
    record Complain(String line) implements TraversalStep {}

    /** Another traversal is starting or stopping this resource; this one is to be continued once that has ended. */
    record Wait(String resource) implements TraversalStep {}

    /** The traversal is over. */
    record Finished(TraversalResult result) implements TraversalStep {}

    /**
     * The answer to {@link RunAgent}.
     *
     * @param node     path of the tree node, as asked
     * @param exitCode of the agent; not 0 if it could not be run, was killed or took too long
     */
    record OperationEnded(String node, int exitCode) {}
}
