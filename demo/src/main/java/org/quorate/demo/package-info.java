/**
 * The demo: starts the reference site, cuts the power of a blade and narrates the failover.
 *
 * <p><b>Must not know:</b> the daemons' code. It uses only their commands and logs.
 */
package org.quorate.demo;
