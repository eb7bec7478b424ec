/**
 * The manager's reports to clients: facts for the verdict, states of resources, and explanations. They change nothing.
 *
 * <p><b>Knows:</b> {@code core.state}, {@code core.worker}, {@code core.replication}, {@code core.readiness}.
 * <b>Must not know:</b> {@code core.recovery}, {@code core.order}, {@code core.lifecycle}; threads, clocks, files,
 * sockets.
 */
package org.quorate.rgmanager.core.report;
