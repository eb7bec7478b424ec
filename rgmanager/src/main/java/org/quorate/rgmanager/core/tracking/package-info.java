/**
 * Which services have changed, so that an event costs time for those and not for all.
 *
 * <p><b>Knows:</b> the names of services. <b>Must not know:</b> anything else of the core.
 */
package org.quorate.rgmanager.core.tracking;
