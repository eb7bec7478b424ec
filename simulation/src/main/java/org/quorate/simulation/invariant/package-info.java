/**
 * Invariants, checked after every step against the real state of the simulated world.
 *
 * <p><b>Knows:</b> {@code org.quorate.simulation.world}, {@code org.quorate.api.cman}. <b>Must not know:</b> how
 * the daemons decide.
 */
package org.quorate.simulation.invariant;
