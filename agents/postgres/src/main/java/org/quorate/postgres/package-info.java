/**
 * The supervisor of one PostgreSQL instance. It runs as the database's user, from the agent's {@code start} until its
 * {@code stop}, and carries out each call that the agent passes on.
 *
 * <p><b>Knows:</b> the agent's lines, and which class observes or does what. <b>Must not know:</b> any rule; those are
 * in {@link org.quorate.postgres.core}.
 */
package org.quorate.postgres;
