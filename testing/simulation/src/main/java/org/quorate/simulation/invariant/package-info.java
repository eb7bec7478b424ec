/**
 * Invariants, checked after every step against the real state of the simulated world. An invariant gets an
 * exception only with an argument why the behaviour is right, written beside it.
 *
 * <p><b>Knows:</b> {@code org.quorate.simulation.world}, {@code org.quorate.protocol.cman}. <b>Must not know:</b> how
 * the daemons decide.
 */
package org.quorate.simulation.invariant;
