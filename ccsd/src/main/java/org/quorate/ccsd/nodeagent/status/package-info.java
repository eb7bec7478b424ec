/**
 * ccsd's part of {@code quorate check}: the readiness of the members, and cluster.conf without secrets. It only reads,
 * and knows nothing of updates.
 */
package org.quorate.ccsd.nodeagent.status;
