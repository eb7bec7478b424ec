/**
 * {@code quorate drill} and {@code quorate node patch}: one step at a time, and only while the cluster is well.
 *
 * <p><b>Knows:</b> the order of the steps, and how each is taken up again after an interruption. <b>Must not know:</b>
 * any rule of the daemons. The verdict and the common gate decide whether a step may be taken.
 */
package org.quorate.tools.admin.walk;
