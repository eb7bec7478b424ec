/** The installed command {@code quorate}. Its sub-commands operate nodes through their commands, as a person would. */
package org.quorate.tools.admin;
