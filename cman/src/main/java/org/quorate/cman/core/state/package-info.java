/**
 * The membership's events and effects, and the state of the local member.
 *
 * <p><b>Knows:</b> {@code core.message}, {@code core.quorum}. <b>Must not know:</b> the protocols in {@code core};
 * threads, clocks, files, sockets.
 */
package org.quorate.cman.core.state;
