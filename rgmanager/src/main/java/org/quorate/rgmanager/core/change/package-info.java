/**
 * The differences between two configurations: which services and resources an update stops, starts or reconfigures,
 * and why.
 *
 * <p><b>Knows:</b> {@code core.tree} (marks), {@code core.policy} (services, their policies). <b>Must not know:</b>
 * locks, other members, how a change is carried out.
 *
 * <p>Source: rgmanager(8), rg_test(8).
 */
package org.quorate.rgmanager.core.change;
