/**
 * The quorum rules of release 0.2.0, frozen: every member of a cluster with such a node must compute the same as it
 * does. Only that cluster reaches them, up to its first voting record. They can overlook a running node after an
 * override, or when two quorums share only the quorum disk. Delete this package with support for 0.2.0.
 *
 * <p><b>Knows:</b> {@code core.message}, {@code core.quorum}. <b>Must not know:</b> the rules that replace it; threads,
 * clocks, files, sockets.
 */
package org.quorate.cman.core.former;
