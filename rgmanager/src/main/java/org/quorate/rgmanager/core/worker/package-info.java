/**
 * Execution of the requests for one service: its job queue, its locks, and the runner of request steps.
 *
 * <p><b>Knows:</b> {@code core.state}, {@code core.request}, {@code core.traversal}. <b>Must not know:</b> the manager
 * as a whole ({@code core}); threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.worker;
