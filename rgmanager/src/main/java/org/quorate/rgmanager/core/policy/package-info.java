/**
 * Service policies from cluster.conf, and the choice of a member that follows from them.
 *
 * <p><b>Knows:</b> failover domains, resource trees, service records. <b>Must not know:</b> how requests are carried
 * out; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.policy;
