/** The resource's attributes, and the programs of this node that the supervisor runs. */
package org.quorate.postgres.host;
