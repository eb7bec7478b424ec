/**
 * The events of a cluster as typed values, their bytes and their sentences. They are for people: no decision of a
 * daemon depends on one.
 *
 * <p><b>Knows:</b> {@code wire}. <b>Must not know:</b> files, sockets, {@code health}, or any daemon.
 */
package org.quorate.event;
