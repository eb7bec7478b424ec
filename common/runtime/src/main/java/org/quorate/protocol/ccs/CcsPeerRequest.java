package org.quorate.protocol.ccs;

import java.util.Objects;
import org.quorate.wire.Asks;

/** A request to another node's ccsd, over a connection authenticated by the cluster key. */
public sealed interface CcsPeerRequest permits CcsPeerRequest.Fetch, CcsPeerRequest.Stage, CcsPeerRequest.StateQuery,
        CcsPeerRequest.Offer, CcsPeerRequest.ChangeKey, CcsPeerRequest.OwnProbesQuery, CcsPeerRequest.OwnEventsQuery,
        CcsPeerRequest.KeepEvents, CcsPeerRequest.PutFile, MemberRequest {
    /** Asks for {@link CcsPeerReply.Held}. */
    record Fetch() implements CcsPeerRequest, Asks<CcsPeerReply.Held> {}

    /**
     * Asks to check a new configuration and put it ready on the disk; answered with {@link CcsPeerReply.Staged}, or
     * refused with the reason.
     *
     * @param epoch     the epoch in which this update is made; void in another
     * @param update    name of this update
     * @param initiator node id of the one who makes it
     * @param document  all bytes of the new cluster.conf
     * @param trial     whether it is only to be found out if it could be done
     * @param change    who makes it, when and how; for the history
     * @param since     the epoch that counts as that of the agreement; 0 for {@code epoch}
     */
    record Stage(long epoch, String update, int initiator, byte[] document, boolean trial, Change change, long since)
            implements CcsPeerRequest, Asks<CcsPeerReply.Staged> {
        public Stage {
            change = Objects.requireNonNullElse(change, new Change(0, "", 0, 0, "", "", ""));
        }

        /** An update that counts as agreed on in the epoch in which it is made. */
        public Stage(long epoch, String update, int initiator, byte[] document, boolean trial, Change change) {
            this(epoch, update, initiator, document, trial, change, 0);
        }
    }

    /** Asks what the node has. */
    record StateQuery() implements CcsPeerRequest, Asks<CcsPeerReply.State> {}

    /**
     * Says what the sender, which has just started, has; told, not asked. Whose own was agreed on earlier takes it
     * over.
     *
     * @param document all bytes of cluster.conf
     * @param epoch    see {@link CcsPeerReply.Held}
     * @param agreed   see {@link CcsPeerReply.Held}
     */
    record Offer(byte[] document, long epoch, boolean agreed) implements CcsPeerRequest, Asks<CcsPeerReply.Staged> {}

    /**
     * Asks to take a step of a change of the cluster key; answered with {@link CcsPeerReply.Keys} once it is on the
     * disk and in use, or refused.
     *
     * @param key the new key, if the step is to accept it; else empty
     */
    record ChangeKey(KeyStep step, byte[] key) implements CcsPeerRequest, Asks<CcsPeerReply.Keys> {
        public ChangeKey {
            step = Objects.requireNonNullElse(step, KeyStep.CHECK);
            key = key == null ? new byte[0] : key;
        }

        /** A step that needs no key. */
        public ChangeKey(KeyStep step) {
            this(step, new byte[0]);
        }
    }

    /** Asks for the node's readiness. */
    record OwnProbesQuery(long limitMillis) implements CcsPeerRequest, Asks<CcsPeerReply.OwnProbes> {}

    /** Asks for the node's events, at most so many bytes of each series. */
    record OwnEventsQuery(long ageMillis, long limitMillis, int mostBytes) implements CcsPeerRequest,
            Asks<MemberReply.Events> {}

    /**
     * Gives copies of events to keep. The reply is empty.
     *
     * @param clockMillis the sender's wall clock now
     * @param events      in the form of {@code EventBytes}
     */
    record KeepEvents(long clockMillis, byte[] events) implements CcsPeerRequest, Asks<MemberReply.Events> {}

    /** Replaces, creates or removes a file, folder or link of a service. */
    record PutFile(String service, ServiceFile file, byte[] content) implements CcsPeerRequest,
            Asks<MemberReply.FileLists> {}
}
