/**
 * The change of the cluster key: this node's files and daemons, the rounds among the members, and the watch for a key
 * that was copied here. All of it runs on the threads of its callers, apart from ccsd's event loop.
 *
 * <p><b>Knows:</b> {@code ccsd.core.key}, {@code ccsd.peer}. <b>Must not know:</b> how cluster.conf is distributed.
 */
package org.quorate.ccsd.key;
