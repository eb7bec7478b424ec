package org.quorate.postgres.core.fact;

/**
 * The primary's answer to a node that needs a copy.
 *
 * @param obstacle  why it cannot be copied now; empty if it can
 * @param oldestWal the start of its oldest WAL segment
 */
public record Source(String obstacle, long oldestWal) {}
