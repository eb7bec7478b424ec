package org.quorate.rgmanager.crm;

import java.util.Optional;

/** The cluster as agents may read and change it. Calls block, and come from several virtual threads at once. */
public interface ClusterAccess {
    /** The present state, including every write that has returned on this node. */
    Snapshot snapshot();

    /**
     * Sets or deletes an attribute.
     *
     * @param node    a name from cluster.conf, or "" for the one value of the cluster
     * @param forever whether the value outlives its node's membership
     * @param value   empty to delete the attribute
     * @return true once the write is delivered, and stored if it is forever; false if that failed
     */
    boolean write(String node, String name, boolean forever, Optional<String> value);

    /** Keeps the resource's instance off that node until an administrator clears it. */
    void ban(String resource, String node);
}
