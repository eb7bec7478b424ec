package org.quorate.simulation;

import org.quorate.simulation.invariant.Invariant;

/**
 * A broken invariant.
 *
 * @param rule the invariant
 * @param what the description of this case
 */
record Violation(Invariant rule, String what) {}
