/**
 * ccsd as the agent of its node: it keeps the node's events, margins and last minutes, tests its readiness, and
 * collects those of all members for the commands and the console. The distribution of cluster.conf needs none of it.
 */
package org.quorate.ccsd.nodeagent;
