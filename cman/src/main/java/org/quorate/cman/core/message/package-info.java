/**
 * The messages between cmands and their parts. Names of record components and enum constants are on the wire.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol.cman}, {@code core.voting}. <b>Must not know:</b> the rest of the core;
 * threads, clocks, files, sockets.
 */
package org.quorate.cman.core.message;
