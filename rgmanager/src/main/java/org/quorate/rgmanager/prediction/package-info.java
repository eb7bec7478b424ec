/**
 * Predictions of where services would run, and previews of what an update or an order would interrupt. One real core
 * for each node lives through it on virtual time, among stand-ins for locks and agents. This package holds no rule of
 * placement, and the daemon does not use it.
 */
package org.quorate.rgmanager.prediction;
