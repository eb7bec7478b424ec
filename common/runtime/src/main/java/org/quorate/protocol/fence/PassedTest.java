package org.quorate.protocol.fence;

/** A fence device has said that a node is on, with their present settings. {@code atMs} is wall-clock time. */
public record PassedTest(String node, String device, long atMs) {}
