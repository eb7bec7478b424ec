/** The locations of Quorate's sockets and files. The module {@code common} has the rest of this package. */
package org.quorate.system;
