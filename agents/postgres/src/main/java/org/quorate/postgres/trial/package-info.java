/**
 * The trials of what a failover will need: logins, the port for load balancers, writes to the disk,
 * and the configuration files.
 *
 * <p><b>Must not know:</b> what follows from a failure.
 */
package org.quorate.postgres.trial;
