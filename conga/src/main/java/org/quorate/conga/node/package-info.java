/** Everything that ricci reads or does on its node, each in one place. Knows no protocol and no caller. */
package org.quorate.conga.node;
