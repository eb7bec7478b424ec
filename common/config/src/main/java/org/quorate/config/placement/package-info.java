/**
 * The settings of a service that rgmanager itself reads, and no agent: instances, and the rules between services.
 * Changing one restarts nothing by itself.
 *
 * <p><b>Knows:</b> {@code org.quorate.config.xml}. <b>Must not know:</b> agents, the validator, what runs where.
 */
package org.quorate.config.placement;
