package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.wire.RefusedException;

/** The results of the members' readiness tests for a draft. */
record DraftFaults(List<DraftTest> members) {
    static final DraftFaults NONE = new DraftFaults(List.of());
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Has the members test a draft. */
    static DraftFaults ask(Paths paths, byte[] draft, ClusterStatus status) throws IOException {
        var owners = status.services().stream()
                .filter(one -> status.is(one, ServiceState.STARTED) && !one.partial() && !one.frozen())
                .collect(Collectors.toMap(ClusterStatus.Service::name, ClusterStatus.Service::owner));
        try {
            return new LocalDaemon<>(paths.socket("ccsd"), CcsProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new MemberRequest.TestDraft(draft, owners), LIMIT)
                    .map(reply -> new DraftFaults(reply.members())).orElse(NONE);
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /** By service, the nodes on which it could not start. */
    Map<String, List<String>> lacking() {
        var nodes = new TreeMap<String, List<String>>();
        members.forEach(member -> member.faults().stream().filter(DraftTest.Fault::blocksStart)
                .map(DraftTest.Fault::service).distinct()
                .forEach(service -> nodes.computeIfAbsent(service, _ -> new ArrayList<>()).add(member.node())));
        return nodes;
    }

    /** The findings about the new resources. */
    List<DraftProbe> probes() {
        return members.stream().flatMap(member -> member.probes().stream()).toList();
    }

    /** By service, the settings that only a restart applies. */
    SortedMap<String, SortedSet<String>> restarts() {
        var settings = new TreeMap<String, SortedSet<String>>();
        members.stream().flatMap(member -> member.remarks().stream()).filter(DraftTest.Remark::restart)
                .forEach(one -> settings.computeIfAbsent(one.service(), _ -> new TreeSet<>()).add(one.text()));
        return settings;
    }

    private Stream<String> remarks() {
        return Stream.concat(members.stream().flatMap(member -> member.remarks().stream().filter(one -> !one.restart())
                        .map(one -> "Warning: on " + member.node() + ", " + one.text())),
                restarts().entrySet().stream().map(one -> one.getKey() + " needs a restart to apply "
                        + String.join(", ", one.getValue()) + "."));
    }

    /** The faults that the draft brings. */
    List<DraftTest.Fault> added() {
        return members.stream().flatMap(member -> member.faults().stream()).filter(DraftTest.Fault::isNew).toList();
    }

    /** Refuses a draft that brings a resource which a member lives on. No option changes that. */
    void requireNoEssential() throws WrongInput {
        var found = added().stream().filter(DraftTest.Fault::essential).findFirst();
        if (found.isPresent()) {
            throw new WrongInput(found.get().line() + "; a resource must not name what a node lives on, so correct it,"
                    + " or keep the service off that node with a restricted domain");
        }
    }

    /** A new fault is an objection, unless it only concerns the start of a service that stays disabled. */
    Effect effect(Predicate<String> staysDisabled) {
        var harmless = new GroupedLines();
        var risky = new GroupedLines();
        members.forEach(member -> member.faults().stream().filter(DraftTest.Fault::isNew).forEach(fault ->
                (fault.blocksStart() && staysDisabled.test(fault.service()) ? harmless : risky)
                        .add(member.node(), fault.line())));
        var untested = members.stream().filter(member -> !member.untested().isEmpty())
                .map(member -> member.node() + " has not tested the change: " + member.untested());
        var warnings = harmless.merged().map(line -> "Warning: " + line);
        return new Effect(Stream.concat(warnings, remarks()).toList(),
                List.of(), Stream.concat(risky.merged().map(line -> new Objection(Key.NODE_LACKS, line)),
                        untested.map(line -> new Objection(Key.UNPREDICTED, line))).toList());
    }
}
