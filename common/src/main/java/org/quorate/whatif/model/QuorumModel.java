package org.quorate.whatif.model;

import org.quorate.api.cman.CmanReply;
import org.quorate.config.ClusterConfig;

/** cmand's voting rules, applied to clusters that are only supposed. */
public interface QuorumModel {
    /** The cluster after all its nodes have started together. */
    Voters started(ClusterConfig config);

    /** The cluster that a cmand reports, with the records of {@link CmanReply.Nodes}. */
    Voters running(ClusterConfig config, CmanReply.Status status, String records);
}
