package org.quorate.event;

/**
 * An event as one node has recorded it.
 *
 * @param node     the recording node; empty until its ccsd has taken the event
 * @param atMillis by that node's wall clock
 */
public record Recorded(String node, long atMillis, ClusterEvent event) {}
