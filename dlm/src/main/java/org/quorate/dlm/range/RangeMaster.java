package org.quorate.dlm.range;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.dlm.range.MasterFile.Request;
import org.quorate.dlm.range.RangeEffect.Send;
import org.quorate.dlm.range.RangeMessage.Ask;
import org.quorate.dlm.range.RangeMessage.Offer;
import org.quorate.dlm.range.RangeMessage.Purpose;
import org.quorate.dlm.range.RangeMessage.Released;
import org.quorate.dlm.range.RangeMessage.Reply;
import org.quorate.dlm.range.RangeMessage.Report;
import org.quorate.dlm.range.RangeMessage.Taken;
import org.quorate.dlm.range.RangeMessage.ToMaster;
import org.quorate.dlm.range.RangeMessage.Withdrawn;
import org.quorate.protocol.cman.NodeId;

/**
 * The master of one term. It never changes a range by its own decision: it offers a lock, and copies what the nodes say
 * that they have done. So a lost message cannot leave a node with more than the master believes it has.
 */
final class RangeMaster {
    private static final Comparator<RequestId> BY_NODE =
            Comparator.comparing(RequestId::node).thenComparingLong(RequestId::id);

    private final Term term;
    private final Consumer<RangeEffect> effects;
    /** A copy of each node's table, as of the last message from that node. */
    private final RangeTable table = new RangeTable();
    /** The files with a range or an open request, by inode. */
    private final SortedMap<Long, MasterFile> files = new TreeMap<>();
    /** The open requests of all files. */
    private final SortedMap<RequestId, Request> open = new TreeMap<>(BY_NODE);
    /** The open requests that have an offer: at most one for each file. */
    private final SortedSet<RequestId> offers = new TreeSet<>(BY_NODE);
    /** The nodes whose reports are complete. */
    private final SortedSet<NodeId> reported = new TreeSet<>();
    /** Empty until this node runs the term. Other nodes may report before that. */
    private final SortedSet<NodeId> members = new TreeSet<>();
    /** Whether this node runs the term and all members have reported. Nothing is decided before. */
    private boolean deciding;
    /** The number of requests that have arrived. */
    private long arrivals;

    private record RequestId(NodeId node, long id) {
        static RequestId of(Request request) {
            return new RequestId(request.range().node(), request.ask().id());
        }
    }

    RangeMaster(Term term, Consumer<RangeEffect> effects) {
        this.term = term;
        this.effects = effects;
    }

    Term term() {
        return term;
    }

    /** Names the members. This node's own report follows, so it is always a report that completes the term. */
    void run(SortedSet<NodeId> all) {
        members.addAll(all);
    }

    void heard(NodeId from, ToMaster message) {
        switch (message) {
            case Report report -> reported(from, report);
            case Ask ask -> asked(ask);
            case Taken taken -> end(new RequestId(from, taken.id())).ifPresent(this::taken);
            case Withdrawn gone -> end(new RequestId(from, gone.id())).ifPresent(range -> decide(range.inode()));
            case Released released -> released(released.range());
        }
    }

    /** The members whose report is missing, or who have an open offer. */
    SortedSet<NodeId> awaited() {
        var awaited = new TreeSet<>(members);
        awaited.removeIf(node -> reported.contains(node)
                && offers.subSet(new RequestId(node, Long.MIN_VALUE), new RequestId(node, Long.MAX_VALUE)).isEmpty());
        return awaited;
    }

    private void reported(NodeId from, Report report) {
        report.ranges().forEach(this::hold);
        if (report.last()) {
            reported.add(from);
            deciding = !members.isEmpty() && reported.containsAll(members);
            if (deciding) {
                List.copyOf(files.keySet()).forEach(this::decide);
            }
        }
    }

    private void asked(Ask ask) {
        var request = new Request(arrivals++, ask);
        if (deciding && ask.purpose() == Purpose.CONFIRM) {
            // The unlock has often caused an offer to a waiter, and need not wait for the outcome.
            reply(request, Optional.empty());
            return;
        }
        open.put(RequestId.of(request), request);
        file(ask.range()).add(request);
        decide(ask.range().inode());
    }

    private void taken(OwnedRange range) {
        hold(range);
        decide(range.inode());
    }

    /** A new mount can hear the last messages to its predecessor, whose requests it does not know. */
    private Optional<OwnedRange> end(RequestId id) {
        var request = open.remove(id);
        if (request == null) {
            assert members.isEmpty() : id + " is not open";
            return Optional.empty();
        }
        offers.remove(id);
        file(request.range()).remove(request);
        return Optional.of(request.range());
    }

    private void hold(OwnedRange range) {
        var file = file(range);
        var change = table.toLock(range);
        table.apply(change);
        file.apply(change);
        for (var old : change.removed()) {
            if (old.exclusive() && !range.exclusive()) {
                file.wake(old, range);
            }
        }
    }

    private void released(OwnedRange range) {
        var file = file(range);
        var change = table.toUnlock(range);
        table.apply(change);
        file.apply(change);
        change.removed().forEach(old -> file.wake(old, range));
        decide(range.inode());
    }

    private void decide(long inode) {
        var file = files.get(inode);
        if (deciding) {
            for (var next = file.next(); next.isPresent(); next = file.next()) {
                decide(file, next.get());
            }
        }
        if (file.isUnused()) {
            files.remove(inode);
        }
    }

    private void decide(MasterFile file, Request request) {
        var purpose = request.ask().purpose();
        var conflict = purpose == Purpose.CONFIRM ? Optional.<OwnedRange>empty() : file.conflictWith(request.range());
        if (conflict.isEmpty() && (purpose == Purpose.TRY || purpose == Purpose.WAIT)) {
            file.offer(request);
            offers.add(RequestId.of(request));
            effects.accept(new Send(request.range().node(), new Offer(term, request.ask().id())));
        } else if (purpose == Purpose.WAIT) {
            file.block(request);
        } else {
            open.remove(RequestId.of(request));
            reply(request, conflict);
        }
    }

    private void reply(Request request, Optional<OwnedRange> conflict) {
        effects.accept(new Send(request.range().node(), new Reply(term, request.ask().id(), conflict)));
    }

    private MasterFile file(OwnedRange range) {
        return files.computeIfAbsent(range.inode(), _ -> new MasterFile());
    }
}
