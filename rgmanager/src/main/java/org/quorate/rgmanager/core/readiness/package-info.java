/**
 * Finds out what the members lack for a service, before the cluster moves it by its own choice.
 *
 * <p><b>Knows:</b> node attributes, and when a test is due. <b>Must not know:</b> how a node is tested, or where a
 * service goes.
 */
package org.quorate.rgmanager.core.readiness;
