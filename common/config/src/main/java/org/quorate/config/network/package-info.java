/**
 * The network settings of cluster.conf: transport, multicast addresses and the second ring.
 *
 * <p><b>Must not know:</b> votes, fencing or sockets.
 */
package org.quorate.config.network;
