/**
 * Nodes as administrators have them today: a real systemd is pid 1, starts and stops Quorate by the installed units,
 * and runs the units that are resources of a service.
 */
package org.quorate.systemtest.systemd;
