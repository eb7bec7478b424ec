/**
 * The resource agents' own word on whether this node has what their starts need.
 *
 * <p>{@link org.quorate.agents.ready.AgentReadiness} plans a question for each resource, runs the agents with
 * {@code ready} or {@code validate-all}, and keeps their answers.
 *
 * <p><b>Must not know:</b> what a type of resource needs, where services run, and the verdict.
 */
package org.quorate.agents.ready;
