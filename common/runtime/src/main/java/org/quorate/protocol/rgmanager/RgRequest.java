package org.quorate.protocol.rgmanager;

import java.util.List;
import org.quorate.margin.Timed;
import org.quorate.wire.Asks;

/** A request to the local rgmanager. Everything but queries wants root. */
public sealed interface RgRequest permits RgRequest.ServicesQuery, RgRequest.AgreedQuery, RgRequest.ManagersQuery,
        RgRequest.InstancesQuery, RgRequest.SnapshotQuery, RgRequest.LockQuery, RgRequest.SetLock, RgRequest.Act,
        RgRequest.EffectQuery, RgRequest.ExplainQuery, RgRequest.Subscribe, RgRequest.FactsQuery, RgRequest.ValueQuery,
        RgRequest.SetValue, RgRequest.ResourcesQuery, RgRequest.LimitsQuery, RgRequest.AskTurn, ServiceOrder {
    /** Asks for {@link RgReply.Services}. */
    record ServicesQuery() implements RgRequest, Asks<RgReply.Services> {}

    /**
     * Asks for {@link RgReply.Services} as soon as the managers are not exchanging their states; {@link RgReply.Ended}
     * if that takes too long.
     */
    record AgreedQuery() implements RgRequest, Asks<RgReply.Services> {}

    /** Asks for {@link RgReply.Managers}. */
    record ManagersQuery() implements RgRequest, Asks<RgReply.Managers> {}

    /** Asks for {@link RgReply.Instances}. */
    record InstancesQuery() implements RgRequest, Asks<RgReply.Instances> {}

    /** Asks for {@link RgReply.Snapshot}; {@link RgReply.Ended} if the managers do not agree. */
    record SnapshotQuery() implements RgRequest, Asks<RgReply.Snapshot> {}

    /** Asks for {@link RgReply.Locked}. */
    record LockQuery() implements RgRequest, Asks<RgReply.Locked> {}

    /** Locks or unlocks starts on all members; answered with {@link RgReply.Locked}. */
    record SetLock(boolean locked) implements RgRequest, Asks<RgReply.Locked> {}

    /**
     * Something is to be done with a service; answered with {@link RgReply.Ended} once it is done.
     *
     * @param request one of those that clusvcadm(8) knows
     * @param service which
     * @param target  node id of the member asked for, 0 for none
     * @param domain  with {@link ServiceRequest#ENABLE}: whether the failover domain chooses the member; with
     *                {@link ServiceRequest#DISABLE}: whether somebody has seen to it that nothing of it runs
     */
    record Act(ServiceRequest request, ServiceName service, int target, boolean domain) implements RgRequest,
            Asks<RgReply.Ended> {}

    /**
     * What would another cluster.conf do to the services, were it in force now? Nothing is done. Answered with
     * {@link RgReply.Effect}, or with {@link RgReply.Ended} if it cannot be used.
     *
     * @param document the bytes of the other cluster.conf
     */
    record EffectQuery(byte[] document) implements RgRequest, Asks<RgReply.Effect> {}

    /** Asks for {@link RgReply.Explained}, or {@link RgReply.Ended} where there is no such service. */
    record ExplainQuery(ServiceName service) implements RgRequest, Asks<RgReply.Explained> {}

    /** From now on {@link RgEvent}s are told. Answered with {@link RgReply.Services}. */
    record Subscribe() implements RgRequest, Asks<RgReply.Services> {}

    /** Asks what is known of the services beyond their records. */
    record FactsQuery() implements RgRequest, Asks<RgReply.Facts> {}

    /** Asks for a node's attribute, or without a node, for the cluster's. */
    record ValueQuery(String node, String name) implements RgRequest, Asks<RgReply.Value> {}

    /** Sets such an attribute as an agent would, or deletes it if the value is empty. One of the cluster is stored. */
    record SetValue(String node, String name, String value) implements RgRequest, Asks<RgReply.Value> {}

    /** Asks for the states of the resources, as far as this node knows them. */
    record ResourcesQuery() implements RgRequest, Asks<RgReply.Resources> {}

    /** Asks for the limits that these calls would get now. */
    record LimitsQuery(List<Timed> calls) implements RgRequest, Asks<RgReply.Limits> {}

    /** Passes a turn on to a node's manager. It is refused as unknown while a member's release lacks the message. */
    record AskTurn(String node, Turn turn) implements RgRequest, Asks<RgReply.TurnAnswer> {}
}
