/** Services with a primary and replicas, on three nodes with real database servers. */
package org.quorate.systemtest.replicated;
