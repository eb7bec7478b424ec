/**
 * Services with instances: the plans that start, stop, promote and demote them, and the node attributes that agents
 * guide those plans with.
 *
 * <p>One manager, the coordinator, compares each service's records with what ought to run, and carries out one plan
 * for it at a time. Safety does not rest on plans: a primary is an ordinary service under an ordinary lock.
 *
 * <p><b>Knows:</b> {@code core.state}, {@code core.worker}, {@code core.policy}, {@code core.change}. <b>Must not
 * know:</b> the manager as a whole ({@code core}); threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.replication;
