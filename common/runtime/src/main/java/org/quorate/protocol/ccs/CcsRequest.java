package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Objects;
import org.quorate.margin.Margin;
import org.quorate.wire.Asks;

/** A request to the local ccsd. */
public sealed interface CcsRequest permits CcsRequest.DocumentQuery, CcsRequest.JoinQuery, CcsRequest.Subscribe,
        CcsRequest.StatusQuery, CcsRequest.Update, CcsRequest.Reload, CcsRequest.DryRun, CcsRequest.NodesQuery,
        CcsRequest.HistoryQuery, CcsRequest.VersionQuery, CcsRequest.ChangeKey, CcsRequest.OutlineQuery,
        CcsRequest.ProbesQuery, CcsRequest.PeaksSeen, CcsRequest.EventsQuery, CcsRequest.LacksQuery,
        CcsRequest.CopyFile, MemberRequest {
    /** Asks for the configuration in force: {@link CcsReply.Document}. */
    record DocumentQuery() implements CcsRequest, Asks<CcsReply.Document> {}

    /**
     * Asks for the configuration to join the cluster with. While this node was in none, the others may have brought a
     * newer one into force: ccsd asks them first, as when it starts. Answered with {@link CcsReply.Document}.
     */
    record JoinQuery() implements CcsRequest, Asks<CcsReply.Document> {}

    /** Asks to be told {@link CcsEvent}s from now on; answered with {@link CcsReply.Document}. */
    record Subscribe() implements CcsRequest, Asks<CcsReply.Document> {}

    /** Asks for {@link CcsReply.Status}. */
    record StatusQuery() implements CcsRequest, Asks<CcsReply.Status> {}

    /**
     * Brings a newer configuration to all members or to none; answered with {@link CcsReply.Updated}, or refused with
     * the reason of each node that would not take it.
     *
     * @param document all bytes of the new cluster.conf
     * @param login    who gives it, as far as the program knows; for the history
     * @param how      such as {@code update} or {@code rollback to version 5}; for the history
     * @param force    whether it is to come into force in spite of what it does to the cluster that runs
     */
    record Update(byte[] document, String login, String how, boolean force) implements CcsRequest,
            Asks<CcsReply.Updated> {
        public Update {
            login = Objects.requireNonNullElse(login, "");
            how = Objects.requireNonNullElse(how, "update");
        }

        /** An update that is refused where it would harm the cluster that runs. */
        public Update(byte[] document, String login, String how) {
            this(document, login, how, false);
        }

        /** An update by nobody in particular. */
        public Update(byte[] document) {
            this(document, "", "update");
        }
    }

    /**
     * Takes the file on this node's disk into force where it is newer than what is, as {@code cman_tool version -r}
     * does; answered with {@link CcsReply.Document} where it is not newer, else like {@link Update}.
     *
     * @param version only a file of this version; 0 for any
     */
    record Reload(int version) implements CcsRequest, Asks<CcsReply.Reloaded> {}

    /**
     * Has every member check whether it would take a newer configuration, and changes nothing; answered with
     * {@link CcsReply.DryRunEnded}.
     *
     * @param document all bytes of the new cluster.conf
     */
    record DryRun(byte[] document) implements CcsRequest, Asks<CcsReply.DryRunEnded> {}

    /** Asks what each node of the configuration has: {@link CcsReply.Nodes}. */
    record NodesQuery() implements CcsRequest, Asks<CcsReply.Nodes> {}

    /** Asks for what was in force on this node: {@link CcsReply.History}. */
    record HistoryQuery() implements CcsRequest, Asks<CcsReply.History> {}

    /**
     * Asks for a configuration that this node has; answered with {@link CcsReply.Document}, or refused.
     *
     * @param which a version of the history, {@code active} or {@code disk}
     */
    record VersionQuery(String which) implements CcsRequest, Asks<CcsReply.Document> {}

    /**
     * Replaces the cluster key on all members, or finishes an interrupted change; answered with
     * {@link CcsReply.KeyChanged}, or refused.
     */
    record ChangeKey() implements CcsRequest, Asks<CcsReply.KeyChanged> {}

    /** Asks for the active configuration with placeholders for all that may be secret: {@link CcsReply.Document}. */
    record OutlineQuery() implements CcsRequest, Asks<CcsReply.Document> {}

    /** Asks for the members' readiness. One that takes longer than the limit is unchecked. */
    record ProbesQuery(long limitMillis) implements CcsRequest, Asks<CcsReply.Probes> {}

    /** Tells of new peaks. The reply is empty. */
    record PeaksSeen(List<Margin> margins) implements CcsRequest, Asks<MemberReply.MarginsKept> {}

    /**
     * Asks for the events of the cluster.
     *
     * @param ageMillis   how far to look back; the nodes' clocks may differ
     * @param limitMillis a node that takes longer is left out
     * @param brief       whether only a few members are asked, and only the time of the latest fault is returned
     * @param service     if not empty, a brief answer has the failures of this service instead
     */
    record EventsQuery(long ageMillis, long limitMillis, boolean brief, String service) implements CcsRequest,
            Asks<MemberReply.Events> {
        public EventsQuery {
            service = service == null ? "" : service;
        }
    }

    /**
     * Has this node tested afresh for the services with these full names.
     *
     * @param survey whether the others are tested too, as far as that is cheap
     */
    record LacksQuery(List<String> services, boolean survey, long limitMillis)
            implements CcsRequest, Asks<CcsReply.Lacks> {}

    /** Has this node's ccsd make a member's entry equal to this one of its own, which a listing has shown. */
    record CopyFile(String node, String service, ServiceFile file) implements CcsRequest,
            Asks<MemberReply.FileLists> {}
}
