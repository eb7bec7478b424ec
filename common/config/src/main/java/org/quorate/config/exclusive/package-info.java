/**
 * The rule that says which resources must never be on two nodes at once. The validator refuses a file that would put
 * one there, and rgmanager never shares its lock.
 *
 * <p><b>Knows:</b> the types and parameters of resources. <b>Must not know:</b> services, locks, what runs where.
 */
package org.quorate.config.exclusive;
