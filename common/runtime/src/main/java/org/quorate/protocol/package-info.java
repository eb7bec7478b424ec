/**
 * The daemons' protocols, one in each package below this one. They are no API; docs/dev/protocol.md has their rules.
 */
package org.quorate.protocol;
