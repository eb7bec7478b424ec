/** The kernel's watchdog device. It carries out what the core decides, and knows nothing of leases or votes. */
package org.quorate.cman.watchdog;
