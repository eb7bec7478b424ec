/**
 * The messages by which cmand watches the daemons of its node. They travel as messages of a group that nobody joins, so
 * they are no API. The package decides nothing.
 */
package org.quorate.protocol.pulse;
