/**
 * The other cmands: JGroups over UDP, sealed with the cluster key.
 *
 * <p>{@link org.quorate.cman.group.Heartbeats} find silence (the token timeout), the
 * {@link org.quorate.cman.group.SocketRing} finds dead processes within milliseconds. What JGroups promises beyond
 * views and order of each sender's messages is not used.
 *
 * <p><b>Must not know:</b> what views mean for the cluster.
 */
package org.quorate.cman.group;

