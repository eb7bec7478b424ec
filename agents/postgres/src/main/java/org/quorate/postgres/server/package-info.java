/**
 * The server on this node: its processes, the settings that the cluster gives it, and the supervisor's connection.
 *
 * <p><b>Must not know:</b> other nodes' states, or why a step is taken.
 */
package org.quorate.postgres.server;
