/**
 * Seeded faults of a simulated cluster, and the administrator who repairs them.
 *
 * <p><b>Knows:</b> {@code org.quorate.simulation.daemon}, {@code .network} and {@code .world}. <b>Must not know:</b>
 * what follows from a fault.
 */
package org.quorate.simulation.fault;
