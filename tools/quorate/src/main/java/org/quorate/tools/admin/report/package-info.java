/** {@code quorate report}: collects the state and logs of all nodes, without credentials. It changes no node. */
package org.quorate.tools.admin.report;
