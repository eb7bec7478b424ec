package org.quorate.rgmanager.core.agreement;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage.Report;
import org.quorate.rgmanager.core.attribute.AttributeReport;
import org.quorate.wording.Phrase;

/** The reports of one epoch, and what all members conclude from them. */
public final class ReportExchange {
    /** Something that was put right: what a service is now, and why. */
    public record Conclusion(ServiceName service, String what, String why) {}

    /** The join number of each manager of the epoch, by node id; never changes. */
    private final SortedMap<Integer, Long> managers;
    /** The report of each of the {@link #managers}. */
    private final SortedMap<Integer, Report> reports;

    ReportExchange(SortedMap<Integer, Long> managers, SortedMap<Integer, Report> reports) {
        this.managers = managers;
        this.reports = reports;
    }

    /** Each different content of one part of the reports, by the first manager that has it. */
    private <T> SortedMap<Integer, T> kinds(Function<Report, T> part) {
        var kinds = new TreeMap<Integer, T>();
        reports.forEach((node, report) -> {
            if (!kinds.containsValue(part.apply(report))) {
                kinds.put(node, part.apply(report));
            }
        });
        return kinds;
    }

    /** Who takes part, with the number of their joining. */
    public SortedMap<Integer, Long> managers() {
        return new TreeMap<>(managers);
    }

    /** The managers of before, as any of these members knew them, with the number of their joining. */
    public SortedMap<Integer, Long> before() {
        var before = new TreeMap<Integer, Long>();
        kinds(Report::known).values()
                .forEach(known -> known.forEach((node, joining) -> before.merge(node, joining, Math::max)));
        return before;
    }

    /**
     * The managers of before for one member. An epoch may have ended when only others had heard all reports, so what
     * those knew counts only for a member that is new itself.
     */
    public SortedMap<Integer, Long> before(int member) {
        var own = reports.get(member).known();
        return managers.get(member).equals(own.get(member)) ? own : before();
    }

    /** The managers that are new to a member. */
    public List<Integer> newcomers(int member) {
        var before = before(member);
        return managers.keySet().stream().filter(node -> !managers.get(node).equals(before.get(node))).toList();
    }

    /** The failbacks that any manager remembers for one that has restarted. */
    public List<OwedFailback> failbacks() {
        return reports.values().stream().flatMap(report -> report.failbacks().stream()).toList();
    }

    /** What any of them knows to have happened and not to be decided about. */
    public List<Occurrence> unhandled() {
        return reports.values().stream().flatMap(r -> r.unhandled().stream()).distinct().toList();
    }

    /** Whether somebody came or went that one of the members has not yet seen come or go. */
    public boolean isNews() {
        return reports.values().stream().anyMatch(r -> !r.known().equals(managers));
    }

    /** Services that somebody is doing something with. */
    public SortedSet<ServiceName> busy() {
        var busy = new TreeSet<ServiceName>();
        reports.values().forEach(r -> busy.addAll(r.busy()));
        return busy;
    }

    /**
     * Merges all reports into the records, and resolves contradictions.
     *
     * @param isOff whether a node is no member and was known to run nothing when the epoch began
     * @param isReserving whether a node may run its services while it is away
     * @param decided whether somebody decides about what is recovering, though nobody is busy with it
     * @return what was put right
     */
    public List<Conclusion> conclude(ReplicatedRecords records, IntPredicate isOff, IntPredicate isReserving,
            boolean decided) {
        records.learn(kinds(Report::records).values(), reports.values());
        long wallSeconds = wallSeconds();
        var lines = new ArrayList<Conclusion>();
        reports.forEach((node, report) -> {
            if (report.fresh()) {
                believe(node, report, records, wallSeconds, lines);
            }
        });
        var busy = busy();
        for (var written : records.all()) {
            var record = written.record();
            if (isReserving.test(record.owner()) && !managers.containsKey(record.owner())) {
                continue;
            }
            if (records.isOver(written) && !record.is(FAILED)) {
                lines.add(new Conclusion(record.name(), Phrase.STOPPED.mark(),
                        "it ended when node " + record.owner() + " restarted"));
                records.conclude(record.name(), r -> stopped(r, wallSeconds));
            } else if (isOrphaned(record, isOff, decided) && !busy.contains(record.name())) {
                lines.add(new Conclusion(record.name(), Phrase.STOPPED.mark(),
                        "it was " + ServicePhrases.state(record.state()) + " and no member was handling it"));
                records.conclude(record.name(), r -> stopped(r, wallSeconds));
            }
        }
        return lines;
    }

    /**
     * Who is to tell the last decisions about which service: of those who know most of them the first, where somebody
     * knows less.
     */
    public SortedMap<ServiceName, Integer> historians() {
        var historians = new TreeMap<ServiceName, Integer>();
        var known = new TreeMap<ServiceName, SortedMap<Integer, Long>>();
        var kinds = kinds(Report::decided);
        if (kinds.size() == 1) {
            return historians;
        }
        kinds.forEach((node, decided) -> decided.forEach(one ->
                known.computeIfAbsent(one.service(), _ -> new TreeMap<>()).put(node, one.number())));
        numbers().forEach((service, last) -> {
            var knowing = kinds.keySet().stream().filter(m -> last.equals(known.get(service).getOrDefault(m, 0L)))
                    .toList();
            if (knowing.size() < kinds.size()) {
                historians.put(service, knowing.getFirst());
            }
        });
        return historians;
    }

    /** How many decisions about each service were taken, as far as anybody knows. */
    public SortedMap<ServiceName, Long> numbers() {
        var numbers = new TreeMap<ServiceName, Long>();
        kinds(Report::decided).values()
                .forEach(decided -> decided.forEach(one -> numbers.merge(one.service(), one.number(), Math::max)));
        return numbers;
    }

    /** Nodes that are in maintenance by their own cluster.conf. */
    public List<Integer> maintained() {
        return reports.keySet().stream().filter(m -> reports.get(m).maintained()).toList();
    }

    /** Each manager's table of node attributes. */
    public SortedMap<Integer, AttributeReport> attributes() {
        var tables = new TreeMap<Integer, AttributeReport>();
        reports.forEach((node, report) -> tables.put(node, report.attributes()));
        return tables;
    }

    /** The time that all conclude with. */
    public long wallSeconds() {
        return reports.values().stream().mapToLong(Report::wallSeconds).max().orElse(0);
    }

    /** The time at which a manager has reported, by its own clock. */
    public long wallSecondsOf(int manager) {
        return reports.get(manager).wallSeconds();
    }

    /** A manager that has just started knows best what runs on its node. */
    private static void believe(int node, Report report, ReplicatedRecords records, long wallSeconds,
            List<Conclusion> lines) {
        var running = new TreeSet<>(report.running());
        for (var written : records.all()) {
            var record = written.record();
            if (record.owner() == node && !running.contains(record.name())) {
                lines.add(new Conclusion(record.name(), Phrase.STOPPED.mark(),
                        "it does not run on node " + node
                        + " any more"));
                records.conclude(record.name(), r -> stopped(r, wallSeconds));
            }
        }
        for (var service : report.running()) {
            var record = records.record(service);
            if (record.owner() != node || !record.is(STARTED)) {
                lines.add(new Conclusion(service, "started", "it runs on node " + node));
                records.conclude(service, r -> r.released().ownedBy(node).in(STARTED, wallSeconds));
            } else if (records.isOver(records.find(service).orElseThrow())) {
                // It has outlasted a restart of its node's cmand.
                records.conclude(service, UnaryOperator.identity());
            }
        }
    }

    private static boolean isOrphaned(ServiceRecord record, IntPredicate isOff, boolean decided) {
        if (record.owner() == 0) {
            return record.is(RECOVERABLE, STARTING, STOPPING, MIGRATING) || record.is(RECOVERING) && !decided;
        }
        return isOff.test(record.owner()) && !record.is(FAILED);
    }

    private static ServiceRecord stopped(ServiceRecord record, long wallSeconds) {
        return record.released().in(STOPPED, wallSeconds).flagged(record.frozen(), false);
    }
}
