/** What the daemons leave out of their replies to users other than root. */
package org.quorate.redaction;
