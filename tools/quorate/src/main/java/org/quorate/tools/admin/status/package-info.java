/** {@code quorate status}: the nodes, the services, the latest incident and the problems, on a screen or as JSON. */
package org.quorate.tools.admin.status;
