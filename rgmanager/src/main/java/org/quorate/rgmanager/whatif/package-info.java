/**
 * Predictions of where services would run. One real core for each node lives through the failure on virtual time, among
 * stand-ins for locks and agents. This package holds no rule of placement, and the daemon does not use it.
 */
package org.quorate.rgmanager.whatif;
