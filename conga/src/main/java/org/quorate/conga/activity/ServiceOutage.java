package org.quorate.conga.activity;

/**
 * A time in which a service did not run.
 *
 * @param to      the node on which it came back; empty if it has not
 * @param endedMs 0 if it has not come back
 */
public record ServiceOutage(String service, String from, String to, long beganMs, long endedMs) {}
