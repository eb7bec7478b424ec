/** The node agent: its routes and its commands. All effects on the node are in the package {@code node}. */
package org.quorate.conga.ricci;
