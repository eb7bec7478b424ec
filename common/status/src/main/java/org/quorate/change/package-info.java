/**
 * The effect of a new cluster.conf on the running cluster: to its quorum, to its members and to victims that wait for
 * their fencing, and to the settings by which nodes find each other. ccsd refuses by it what ccs_tool says beforehand.
 *
 * <p><b>Knows:</b> the configuration and cman's epochs. <b>Must not know:</b> files and connections.
 */
package org.quorate.change;
