/**
 * Imitated fence devices for the distribution's real agents. They run as one program, {@code DeviceServer}, at a
 * station of a site, and really switch its blades.
 *
 * <p>{@code Device} and {@code Outlet} are the one model of logins, power and timing. Each front only translates a
 * protocol into calls of that model. This package knows nothing of Quorate's daemons and commands.
 */
package org.quorate.systemtest.devices.imitation;
