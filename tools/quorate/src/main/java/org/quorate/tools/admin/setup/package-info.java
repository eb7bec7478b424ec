/** {@code quorate setup}: checks installed nodes, then configures and starts them. It never replaces a file. */
package org.quorate.tools.admin.setup;
