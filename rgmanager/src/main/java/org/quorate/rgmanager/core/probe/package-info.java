/**
 * Probes: agent calls that look for resources which the cluster has not started. This package decides when each node
 * looks, and publishes what it saw. It starts and stops nothing; {@code SightingRules} draws the consequences.
 */
package org.quorate.rgmanager.core.probe;
