/**
 * Converts what lies below the services: nodes, quorum, fencing and the cluster options.
 *
 * <p><b>Knows:</b> the CIB, the output. <b>Must not know:</b> services.
 */
package org.quorate.tools.pacemaker.cluster;
