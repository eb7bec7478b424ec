/**
 * Why another program has failed, as far as its output tells, and what to do about it.
 *
 * <p>{@link org.quorate.cause.FailureCause} is the one rule for which lines are shown.
 * {@link org.quorate.cause.DeviceRemedy} and {@link org.quorate.cause.LoginRemedy} add the advice for fence agents, and
 * for ssh and sudo. All of it is text for people: no decision of the cluster rests on it.
 *
 * <p><b>Knows:</b> the wording of fence-agents, OCF agents, Python, OpenSSH and sudo. <b>Must not know:</b> processes,
 * cluster.conf, and which values are secret.
 */
package org.quorate.cause;
