package org.quorate.margin;

/**
 * A time limit, as the code that enforces it has it.
 *
 * @param millis  0 if there is no limit
 * @param setting the attribute of cluster.conf that raises it; empty if none does
 */
public record Limit(long millis, String setting) {}
