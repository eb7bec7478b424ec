/**
 * The kernel's watchdog device, and the timer that resets this node in software. It carries out what the core decides,
 * and knows nothing of leases or votes.
 */
package org.quorate.cman.watchdog;
