/**
 * What becomes of a daemon that is silent while its node's heartbeats arrive: a warning, a restart, and last the
 * removal of the node. It reads the epoch, and computes none.
 */
package org.quorate.cman.core.silence;
