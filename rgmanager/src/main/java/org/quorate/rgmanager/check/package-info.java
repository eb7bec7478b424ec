/**
 * Runs the {@code check} elements of cluster.conf on this node, and tests its readiness for services.
 *
 * <p><b>Knows:</b> child processes. <b>Must not know:</b> which services require a check, or what follows from it.
 */
package org.quorate.rgmanager.check;
