/**
 * The rules for changing the cluster key. All members accept the new key, then all switch to it, then all drop the old
 * one. {@link org.quorate.ccsd.core.key.KeyPlan} chooses each step from the members' states alone, so any member can
 * resume an interrupted change, and {@link org.quorate.ccsd.core.key.KeyRules} says what a step does to one node.
 *
 * <p>Two members hear each other as long as they hold a common key. A node drops the old key only when all members of
 * its view have the new one, and after it has switched, no node joins it by the old one.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol}, the votes in cluster.conf. <b>Must not know:</b> files, sockets, and
 * the keys themselves.
 */
package org.quorate.ccsd.core.key;
