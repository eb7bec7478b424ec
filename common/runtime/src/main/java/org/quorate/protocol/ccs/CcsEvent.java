package org.quorate.protocol.ccs;

/** An event that ccsd sends to subscribers. */
public sealed interface CcsEvent {
    /**
     * Another version is in force on this node.
     *
     * @param version config_version
     */
    record Changed(int version) implements CcsEvent {}
}
