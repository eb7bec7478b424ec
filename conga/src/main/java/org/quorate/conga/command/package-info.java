/** The commands of quorate(8) that the console may give, and their answers. It has no rule about a cluster. */
package org.quorate.conga.command;
