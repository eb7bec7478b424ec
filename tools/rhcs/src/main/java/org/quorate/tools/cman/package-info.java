/**
 * The parts of {@code cman_tool}: its options, what it prints, how it starts and awaits the daemon.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol.cman}, {@code org.quorate.protocol.ccs}. <b>Must not know:</b> the
 * daemons.
 *
 * <p>Source: cman_tool(8).
 */
package org.quorate.tools.cman;
