package org.quorate.votes;

import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.CmanReply;

/** cmand's voting rules, applied to clusters that are only supposed. */
public interface QuorumModel {
    /** The cluster after all its nodes have started together. */
    Voters started(ClusterConfig config);

    /** The cluster that a cmand reports, with the records of {@link CmanReply.Nodes}. */
    Voters running(ClusterConfig config, CmanReply.Status status, String records);
}
