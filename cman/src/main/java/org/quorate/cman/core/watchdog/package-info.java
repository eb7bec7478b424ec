/**
 * How a node without a majority stops by itself: the leases that a majority gives it, the arming of its watchdog, and
 * the others' wait for that. It reads the voting records and adds news of fencing, but computes no epoch.
 */
package org.quorate.cman.core.watchdog;
