/**
 * Self-fencing: the lease that a majority gives each node, the arming of its watchdog, and the others' wait for it.
 * It reads the voting records and adds news of fencing, but decides nothing about quorum.
 */
package org.quorate.cman.core.watchdog;
