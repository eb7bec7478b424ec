/**
 * The membership's events and effects, and the state of the local member.
 *
 * <p><b>Knows:</b> the other packages below {@code core}. <b>Must not know:</b> the protocols in {@code core};
 * threads, clocks, files, sockets.
 */
package org.quorate.cman.core.state;
