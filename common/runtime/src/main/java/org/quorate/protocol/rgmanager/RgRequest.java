package org.quorate.protocol.rgmanager;

/** A request to the local rgmanager. Everything but queries wants root. */
public sealed interface RgRequest {
    /** Asks for {@link RgReply.Services}. */
    record ServicesQuery() implements RgRequest {}

    /**
     * Asks for {@link RgReply.Services} as soon as the managers are not exchanging their states; {@link RgReply.Ended}
     * if that takes too long.
     */
    record AgreedQuery() implements RgRequest {}

    /** Asks for {@link RgReply.Managers}. */
    record ManagersQuery() implements RgRequest {}

    /** Asks for {@link RgReply.Instances}. */
    record InstancesQuery() implements RgRequest {}

    /** Asks for {@link RgReply.Snapshot}; {@link RgReply.Ended} if the managers do not agree. */
    record SnapshotQuery() implements RgRequest {}

    /** Asks for {@link RgReply.Locked}. */
    record LockQuery() implements RgRequest {}

    /** Locks or unlocks starts on all members; answered with {@link RgReply.Locked}. */
    record SetLock(boolean locked) implements RgRequest {}

    /**
     * Something is to be done with a service; answered with {@link RgReply.Ended} once it is done.
     *
     * @param request one of those that clusvcadm(8) knows
     * @param service which
     * @param target  node id of the member asked for, 0 for none
     * @param domain  with {@link ServiceRequest#ENABLE}: whether the failover domain chooses the member; with
     *                {@link ServiceRequest#DISABLE}: whether somebody has seen to it that nothing of it runs
     */
    record Act(ServiceRequest request, ServiceName service, int target, boolean domain) implements RgRequest {}

    /**
     * What would another cluster.conf do to the services, were it in force now? Nothing is done. Answered with
     * {@link RgReply.Effect}, or with {@link RgReply.Ended} if it cannot be used.
     *
     * @param document the bytes of the other cluster.conf
     */
    record EffectQuery(byte[] document) implements RgRequest {}

    /** Asks for {@link RgReply.Explained}, or {@link RgReply.Ended} where there is no such service. */
    record ExplainQuery(ServiceName service) implements RgRequest {}

    /** From now on {@link RgEvent}s are told. Answered with {@link RgReply.Services}. */
    record Subscribe() implements RgRequest {}
}
