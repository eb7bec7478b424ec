package org.quorate.postgres.core.step;

import java.util.List;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.Confirmations;

/** An action for the supervisor. It carries out a list of them in order, up to the first that fails. */
public sealed interface Step {
    /** Sets an attribute, or deletes it if the text is empty. */
    record Put(ClusterView.Value value) implements Step {}

    /** Sets this node's watermark, with the present time as its date. */
    record DateWatermark(Watermark watermark) implements Step {}

    /** Returns once every later primary will read the record. After a failure, it may be stored or not. */
    record Store(PrimaryRecord record) implements Step {}

    /** The same for the archive's progress. */
    record StoreArchive(ArchiveRecord record) implements Step {}

    /** Tells the archiver that these files wait for it, or that they are done. */
    record MarkWal(List<String> names, WalFiles.State state) implements Step {}

    /**
     * Copies a file into pg_wal from the first of these nodes that has it and has replayed up to its end. It is no
     * failure if none has.
     */
    record FetchWal(String name, long end, List<String> nodes, PrimaryRecord record) implements Step {}

    /** Stores a record with a gap, keeps a file for the administrator while that lasts, and marks it as done. */
    record PutAside(String name, ArchiveRecord withGap) implements Step {}

    /** Marks a file as done if the {@code restore_command} returns its bytes, and puts it aside for other bytes. */
    record CompareWithArchive(PutAside file, String restoreCommand) implements Step {}

    /** Replaces the mark durably, after creating {@code standby.signal} if the mark needs it. */
    record WriteMark(Mark mark) implements Step {}

    /**
     * Replaces the copy's notes on its commits.
     *
     * @param awaited whether they must be on the disk before the next step. Otherwise the write may be left out
     */
    record NoteConfirmed(Confirmations all, boolean awaited) implements Step {}

    /** Notes in the copy that an administrator has made it the database now. */
    record NoteOrder() implements Step {}

    /** Removes {@code quorate.promote} and {@code quorate.clone}. */
    record RemoveRequests() implements Step {}

    /** Launches the server with {@link Wiring#DETACHED}, without waiting for it. */
    record StartServer(boolean asStandby) implements Step {}

    /** Launches a crashed primary again as a primary, with these settings, without waiting for its recovery. */
    record RecoverServer(Wiring wiring) implements Step {}

    /** Gives the server other settings. */
    record Configure(Wiring wiring) implements Step {}

    /** Tells the server to end, without waiting for it. */
    record StopServer(Force force) implements Step {}

    /** Ends the WAL senders that serve others than the cluster's replicas. */
    record EndForeignSenders() implements Step {}

    /** Ends the WAL receiver, which PostgreSQL leaves running while the replay lags. */
    record StopReceiver() implements Step {}

    /** Ends a pause of the replay. */
    record ResumeReplay() implements Step {}

    /** Removes the histories of later timelines. Any standby would follow the newest, and drop the copy's own WAL. */
    record ForgetLaterTimelines() implements Step {}

    /** Keeps the next promotion from taking the number of this timeline or a lower one. */
    record ReserveTimelines(int last) implements Step {}

    /** Tells the standby to become a primary once it has replayed its WAL. */
    record Promote() implements Step {}

    /** Begins so many checkpoints in a row, in the background. */
    record Checkpoint(int times) implements Step {}

    /** Creates the role for replication, or gives it its password and rights back. */
    record EnsureRole() implements Step {}

    /** Creates a physical slot that keeps WAL at once, or only when a consumer has connected. */
    record CreateSlot(String name, boolean keepsWal) implements Step {}

    /** Lets a slot give up the WAL before a position. */
    record AdvanceSlot(String name, long position) implements Step {}

    /** Drops a slot that is not in use. */
    record DropSlot(String name) implements Step {}

    /** Drops a slot that holds too much WAL, after ending the sender that uses it. */
    record GiveUpSlot(String name) implements Step {}

    /** Sets the cluster's default of {@code max_slot_wal_keep_size}, and that of {@code wal_keep_size} within it. */
    record BoundSlots(long bytes) implements Step {}

    /** Replaces {@link Data#slots}. */
    record RememberSlots(List<String> names) implements Step {}

    /** Asks the record's primary whether it can be copied. */
    record AskSource(PrimaryRecord record) implements Step {}

    /** Compares the WAL of the copy with that of the record's primary, which has just been asked. */
    record CompareWal(PrimaryRecord record) implements Step {}

    /** Asks the servers of these nodes how much WAL they have received. */
    record AskReplicas(PrimaryRecord record, List<String> nodes) implements Step {}

    /**
     * Begins a clone of the record's primary.
     *
     * @param byCommand   whether to use the administrator's command, if there is one
     * @param mayDropOld  whether the old copy may be deleted first if there is no room for both
     * @param slot        the slot on the primary that keeps the WAL from the beginning of the clone
     */
    record StartClone(PrimaryRecord record, boolean byCommand, boolean mayDropOld, String slot) implements Step {}

    /** Begins to rewind the copy, so that it can follow the record's primary. */
    record StartRewind(PrimaryRecord record) implements Step {}

    /** Gives the result of a clone or rewind its mark. After a clone, the content is {@link Data.Content#CLONE}. */
    record AcceptCopy(Mark mark) implements Step {}

    /** Begins to replace the old content by the clone, or goes on with that. */
    record InstallClone() implements Step {}

    /** Ends the job if it runs, and forgets it. */
    record EndJob() implements Step {}

    /** Writes a line to rgmanager's log. */
    record Say(boolean warning, String text) implements Step {}

    /** Pauses briefly before the next observation, which reads the cluster again only if that is asked for. */
    record Await(boolean cluster) implements Step {}

    /** Ends the call. */
    record Answer(Result result, String why) implements Step {}

    /** PostgreSQL's fast and immediate shutdown, and SIGKILL for all its processes. */
    enum Force { FAST, IMMEDIATE, KILL }

    /** The result of a call. */
    enum Result { SUCCESS, PRIMARY, FAILURE }
}
