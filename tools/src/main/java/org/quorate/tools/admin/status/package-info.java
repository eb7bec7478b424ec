/** {@code quorate status}: the verdict, the nodes, the services and their instances on one screen. */
package org.quorate.tools.admin.status;
