/**
 * Merges the nodes' records into one history, and groups its events into incidents. All of it is pure.
 *
 * <p><b>Knows:</b> {@code event}, {@code protocol.ccs}. <b>Must not know:</b> files, sockets or clocks.
 */
package org.quorate.event.incident;
