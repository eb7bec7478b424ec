/**
 * The rules that compute an epoch from the nodes' reports: admission, merging of partitions, victims, votes and quorum.
 *
 * <p><b>Knows:</b> {@code core.message}. <b>Must not know:</b> events and effects; threads, clocks, files, sockets.
 */
package org.quorate.cman.core.quorum;
