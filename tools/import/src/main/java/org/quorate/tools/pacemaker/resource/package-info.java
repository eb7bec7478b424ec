/**
 * Converts one primitive resource: to an element with its actions, to a check, or not at all.
 *
 * <p><b>Knows:</b> the CIB, the output. <b>Must not know:</b> constraints, services, nodes.
 */
package org.quorate.tools.pacemaker.resource;
