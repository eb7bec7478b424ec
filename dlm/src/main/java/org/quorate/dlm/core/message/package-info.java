/**
 * The messages between dlmds and their parts.
 *
 * <p><b>Knows:</b> {@code org.quorate.api}. <b>Must not know:</b> the rest of the core, the layout on the wire;
 * threads, clocks, files, sockets.
 */
package org.quorate.dlm.core.message;
