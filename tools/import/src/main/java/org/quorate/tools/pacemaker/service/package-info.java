/**
 * Turns resources and constraints into services. {@link org.quorate.tools.pacemaker.service.ServiceSection} lists the
 * steps.
 *
 * <p><b>Knows:</b> the CIB, nodes, converted primitives, the output. <b>Must not know:</b> files, the validator.
 */
package org.quorate.tools.pacemaker.service;
