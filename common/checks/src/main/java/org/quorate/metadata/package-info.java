/**
 * The reader of the {@code <resource-agent>} document that fence agents and resource agents print as their metadata.
 *
 * <p><b>Must not know:</b> how an agent is run, or what a parameter means to a daemon.
 *
 * <p>Source: the resource agent API of the Open Cluster Framework; the fence agent API of fence-agents.
 */
package org.quorate.metadata;
