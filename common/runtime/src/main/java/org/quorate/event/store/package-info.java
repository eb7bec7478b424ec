/**
 * A node's record of events. Daemons and commands put their events into a spool in {@code /run}, which is memory. Only
 * ccsd takes them to the disk, so no other process can get stuck on that disk because of an event.
 *
 * <p><b>Knows:</b> {@code event}, {@code system}, {@code protocol.ccs}. <b>Must not know:</b> sockets, or any
 * daemon.
 */
package org.quorate.event.store;
