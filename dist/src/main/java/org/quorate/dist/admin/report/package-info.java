/** {@code quorate report}: collects the state and logs of all nodes, without credentials. It changes no node. */
package org.quorate.dist.admin.report;
