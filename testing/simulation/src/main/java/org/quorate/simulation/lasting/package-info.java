/**
 * Permanent faults on a minority of nodes, which the others must survive without an administrator.
 *
 * <p><b>Knows:</b> {@code org.quorate.simulation.daemon}, {@code .world}. <b>Must not know:</b> which daemon has to
 * notice a defect, and how.
 */
package org.quorate.simulation.lasting;
