package org.quorate.protocol.ccs;

import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;

/** The numbers of ccsd's messages on the wire. */
public final class CcsProtocol {
    /** TCP port on which a ccsd answers the others. */
    public static final int PORT = 50006;

    /** UDP port on which a ccsd answers nodes that have no configuration yet. */
    public static final int DISCOVERY_PORT = 50007;

    /** What may be said on {@code ccsd.sock}. */
    public static final Protocol<CcsRequest, CcsReply, CcsEvent> LOCAL = new Protocol<>(
            new Messages<CcsRequest>()
                    .with(1, CcsRequest.DocumentQuery.class)
                    .with(2, CcsRequest.Subscribe.class)
                    .with(3, CcsRequest.StatusQuery.class)
                    .with(4, CcsRequest.Update.class)
                    .with(5, CcsRequest.Reload.class)
                    .with(6, CcsRequest.DryRun.class)
                    .with(7, CcsRequest.NodesQuery.class)
                    .with(8, CcsRequest.HistoryQuery.class)
                    .with(9, CcsRequest.VersionQuery.class)
                    .with(10, CcsRequest.JoinQuery.class)
                    .with(11, CcsRequest.ChangeKey.class)
                    .with(12, CcsRequest.OutlineQuery.class)
                    .with(14, CcsRequest.LacksQuery.class)
                    .with(0x8001, CcsRequest.ProbesQuery.class)
                    .with(0x8005, MemberRequest.TestFencing.class)
                    .with(0x8008, MemberRequest.TestDraft.class)
                    .with(0x8009, MemberRequest.ResourcesQuery.class)
                    .with(0x800A, MemberRequest.ChangeQuery.class)
                    .with(0x8014, CcsRequest.EventsQuery.class)
                    .with(0x8028, MemberRequest.MarginsQuery.class)
                    .with(0x8029, CcsRequest.PeaksSeen.class)
                    .with(0x8030, MemberRequest.FilesQuery.class)
                    .with(0x8031, CcsRequest.CopyFile.class),
            new Messages<CcsReply>()
                    .with(1, CcsReply.Document.class)
                    .with(2, CcsReply.Updated.class)
                    .with(3, CcsReply.Status.class)
                    .with(4, CcsReply.DryRunEnded.class)
                    .with(5, CcsReply.Nodes.class)
                    .with(6, CcsReply.History.class)
                    .with(7, CcsReply.KeyChanged.class)
                    .with(9, CcsReply.Lacks.class)
                    .with(0x8001, CcsReply.Probes.class)
                    .with(0x8005, MemberReply.Untested.class)
                    .with(0x8007, MemberReply.DraftTests.class)
                    .with(0x8008, MemberReply.Resources.class)
                    .with(0x8009, MemberReply.ChangeState.class)
                    .with(0x8014, MemberReply.Events.class)
                    .with(0x8028, MemberReply.MarginsKept.class)
                    .with(0x8030, MemberReply.FileLists.class),
            new Messages<CcsEvent>().with(1, CcsEvent.Changed.class));

    /** What two ccsd may say to each other. */
    public static final Protocol<CcsPeerRequest, CcsPeerReply, CcsEvent> PEER = new Protocol<>(
            new Messages<CcsPeerRequest>()
                    .with(1, CcsPeerRequest.Fetch.class)
                    .with(2, CcsPeerRequest.Stage.class)
                    .with(3, CcsPeerRequest.StateQuery.class)
                    .with(4, CcsPeerRequest.Offer.class)
                    .with(5, CcsPeerRequest.ChangeKey.class)
                    .with(0x8002, CcsPeerRequest.OwnProbesQuery.class)
                    .with(0x8005, MemberRequest.TestFencing.class)
                    .with(0x8008, MemberRequest.TestDraft.class)
                    .with(0x8009, MemberRequest.ResourcesQuery.class)
                    .with(0x800A, MemberRequest.ChangeQuery.class)
                    .with(0x8015, CcsPeerRequest.KeepEvents.class)
                    .with(0x8016, CcsPeerRequest.OwnEventsQuery.class)
                    .with(0x8028, MemberRequest.MarginsQuery.class)
                    .with(0x8030, MemberRequest.FilesQuery.class)
                    .with(0x8032, CcsPeerRequest.PutFile.class),
            new Messages<CcsPeerReply>()
                    .with(1, CcsPeerReply.Held.class)
                    .with(2, CcsPeerReply.Staged.class)
                    .with(3, CcsPeerReply.State.class)
                    .with(4, CcsPeerReply.Keys.class)
                    .with(0x8002, CcsPeerReply.OwnProbes.class)
                    .with(0x8005, MemberReply.Untested.class)
                    .with(0x8007, MemberReply.DraftTests.class)
                    .with(0x8008, MemberReply.Resources.class)
                    .with(0x8009, MemberReply.ChangeState.class)
                    .with(0x8014, MemberReply.Events.class)
                    .with(0x8028, MemberReply.MarginsKept.class)
                    .with(0x8030, MemberReply.FileLists.class),
            new Messages<>());

    private CcsProtocol() {}
}
