package org.quorate.rgmanager.core.replication;

import java.util.Optional;
import java.util.stream.Stream;

/** Why a rolling restart is not done with an instance. Its node publishes that as an attribute. */
enum RollStage {
    /** It runs by another definition than that of cluster.conf. */
    OUTDATED,
    /** It has yet to start by the new definition, or to pass its first check. */
    UNCHECKED;

    /** The attribute's value on a node that uses this version of cluster.conf. */
    String against(int version) {
        return name() + " " + version;
    }

    static Optional<RollStage> of(String value) {
        return Stream.of(values()).filter(stage -> value.startsWith(stage.name())).findFirst();
    }
}
