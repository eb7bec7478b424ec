/**
 * The voting records, and the rules that are about records alone. The rules are numbered as in
 * docs/dev/node-safety.md and the model. Names and order of record components are on the wire.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol.cman}. <b>Must not know:</b> the rest of the core; threads, clocks,
 * files, sockets.
 */
package org.quorate.cman.core.voting;
