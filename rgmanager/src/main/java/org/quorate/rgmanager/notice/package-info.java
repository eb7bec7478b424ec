/**
 * Tells people of events: by a program of their own, or by the machine's {@code sendmail}.
 *
 * <p><b>Knows:</b> which effects the core has, how processes are ended with all that they started, and the state of
 * the links, which is no concern of the core. <b>Must not know:</b> services, what follows from an event.
 */
package org.quorate.rgmanager.notice;
