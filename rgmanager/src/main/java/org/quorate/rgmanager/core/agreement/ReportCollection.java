package org.quorate.rgmanager.core.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.rgmanager.core.agreement.GroupMessage.Report;
import org.quorate.rgmanager.core.agreement.GroupMessage.Summary;
import org.quorate.rgmanager.core.agreement.GroupMessage.Supplement;
import org.quorate.wire.peer.Digest;

/**
 * How the reports of one epoch reach all managers. Each sends a summary, which has a digest for each
 * {@link ReportPart}. Where the digests of a part differ, the first manager of each digest sends that part.
 *
 * <p>Only delivered messages decide when the collection is complete, never what a manager happens to hold. So it is
 * complete for all at the same place in the group's order. A prediction sends whole reports instead: as soon as one
 * such report is delivered, all send theirs.
 */
public final class ReportCollection {
    private final int self;
    /** The join number of each manager of the epoch, by node id. */
    private final SortedMap<Integer, Long> managers;
    private final Report own;
    /** The whole reports that have been delivered; once there is one, summaries count no more. */
    private final SortedMap<Integer, Report> whole = new TreeMap<>();
    /** The summaries that have been delivered; only from {@link #managers}. */
    private final SortedMap<Integer, Summary> summaries = new TreeMap<>();
    /** The parts that have been delivered or are this manager's, each as a report of its own. */
    private final SortedMap<Digest, Report> parts = new TreeMap<>();
    /** Who has to send each part that is not delivered yet; empty until all summaries are. */
    private final SortedMap<Digest, Integer> owed = new TreeMap<>();
    /** Whether this manager has sent its whole report; never reset. */
    private boolean sentWhole;

    /**
     * A collection of which nothing was heard.
     *
     * @param managers node ids of the members whose managers take part, with the number of their joining
     */
    public ReportCollection(int self, SortedMap<Integer, Long> managers, Report own) {
        this.self = self;
        this.managers = new TreeMap<>(managers);
        this.own = own;
    }

    /** This manager's report, for all to hear. */
    public GroupMessage report() {
        sentWhole = true;
        return own;
    }

    /** The summary to send in its place. */
    public GroupMessage summary() {
        var digests = new ArrayList<Digest>();
        for (var part : ReportPart.values()) {
            var content = part.of(own);
            digests.add(Digest.of(content));
            parts.put(digests.getLast(), content);
        }
        return new Summary(ReportPart.assemble(own, _ -> ReportPart.EMPTY), digests);
    }

    /** Hears a manager, and returns what this one has to send next. */
    public List<GroupMessage> hear(int from, GroupMessage.Reporting message) {
        if (!managers.containsKey(from)) {
            return List.of();
        }
        return switch (message) {
            case Report report -> {
                whole.put(from, report);
                yield sentWhole ? List.of() : List.of(report());
            }
            case Summary summary -> summaries.put(from, summary) == null && summaries.size() == managers.size()
                    ? compare() : List.of();
            case Supplement(var digest, var content) -> {
                if (owed.remove(digest, from)) {
                    parts.putIfAbsent(digest, content);
                }
                yield List.of();
            }
        };
    }

    private List<GroupMessage> compare() {
        for (var part : ReportPart.values()) {
            var first = new TreeMap<Digest, Integer>();
            summaries.forEach((node, summary) -> first.putIfAbsent(summary.digest(part), node));
            if (first.size() > 1) {
                first.forEach(owed::putIfAbsent);
            }
        }
        return owed.keySet().stream().filter(digest -> owed.get(digest) == self)
                .<GroupMessage>map(digest -> new Supplement(digest, parts.get(digest))).toList();
    }

    /** The managers that the collection waits for. */
    public List<Integer> missing() {
        if (whole.isEmpty() && summaries.size() == managers.size()) {
            return owed.values().stream().distinct().sorted().toList();
        }
        var heard = whole.isEmpty() ? summaries.keySet() : whole.keySet();
        return managers.keySet().stream().filter(node -> !heard.contains(node)).toList();
    }

    public boolean isComplete() {
        return whole.isEmpty() ? summaries.size() == managers.size() && owed.isEmpty()
                : whole.size() == managers.size();
    }

    /** All reports, once the collection is complete. */
    public ReportExchange reports() {
        assert isComplete() : "the reports of " + missing() + " are missing";
        var reports = new TreeMap<>(whole);
        summaries.forEach((node, summary) -> reports.computeIfAbsent(node, _ ->
                ReportPart.assemble(summary.rest(), part -> parts.get(summary.digest(part)))));
        return new ReportExchange(managers, reports);
    }
}
