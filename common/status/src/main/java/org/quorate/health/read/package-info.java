/** Asks the daemons of this node for what the judgement of health needs. It judges nothing itself. */
package org.quorate.health.read;
