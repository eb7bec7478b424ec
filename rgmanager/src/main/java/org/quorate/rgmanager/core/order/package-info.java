/**
 * Administrators' requests and orders: their way from a client to the right worker, their storage, and their answers.
 *
 * <p><b>Knows:</b> {@code core.worker}, {@code core.recovery}, {@code core.report}, {@code core.probe}. <b>Must not
 * know:</b> {@code core.lifecycle}; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.order;
