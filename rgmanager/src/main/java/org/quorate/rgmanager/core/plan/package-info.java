/**
 * Plans as the managers send them to each other: a whole change of a replicated service, and one call of it.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol.rgmanager}. <b>Must not know:</b> the rest of the core.
 */
package org.quorate.rgmanager.core.plan;
