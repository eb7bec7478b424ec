/**
 * The decisions of one PostgreSQL instance. {@link org.quorate.postgres.core.Instance} turns each observation into the
 * next steps, so a supervisor that starts anew goes on where the last one ended.
 *
 * <p><b>Knows:</b> who may be promoted, which replicas commits wait for, and when a copy is rewound or cloned.
 * docs/dev/postgresql-internals.md has the argument why no commit is lost. <b>Must not know:</b> files, processes, SQL
 * or clocks. It does not exclude two primaries; rgmanager's lock does.
 */
package org.quorate.postgres.core;
