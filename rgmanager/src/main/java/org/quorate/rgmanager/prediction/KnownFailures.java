package org.quorate.rgmanager.prediction;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.prediction.Remark;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/**
 * The starts that the members' probes expect to fail.
 *
 * @param lacking by service, the names of the nodes that lack something that it needs
 * @param ofDraft the same by the definitions of a draft
 * @param probes  what they have found of the resources that the draft adds
 */
record KnownFailures(Map<String, List<String>> lacking, Map<String, List<String>> ofDraft, List<DraftProbe> probes) {
    KnownFailures(Map<String, List<String>> lacking) {
        this(lacking, Map.of(), List.of());
    }

    /**
     * These, and what the members' own tests have found for the running services. A move goes by those tests, and
     * {@code quorate check} may still have an older answer of an agent.
     */
    KnownFailures and(ManagerSnapshot state, ServiceConfiguration running) {
        var owners = state.records().stream().map(VersionedRecord::record).filter(one -> one.is(ServiceState.STARTED))
                .collect(Collectors.toMap(ServiceRecord::name, ServiceRecord::owner));
        var all = new TreeMap<>(lacking);
        state.attributes().forEach(one -> AttributeNames.lackingService(one.name())
                .filter(service -> owners.getOrDefault(service, one.node()) != one.node())
                .ifPresent(service -> all.merge(service.text(), List.of(running.nameOf(one.node())),
                        (known, found) -> Stream.concat(known.stream(), found.stream()).distinct().sorted().toList())));
        return new KnownFailures(all, ofDraft, probes);
    }

    /** Of the services that a draft changes, only its own tests count, since it may be their repair. */
    KnownFailures without(Collection<ServiceName> changed) {
        var left = new TreeMap<>(lacking);
        changed.forEach(service -> left.remove(service.text()));
        left.putAll(ofDraft);
        return new KnownFailures(left, ofDraft, probes);
    }

    /** The services of which a draft changes a resource. */
    static List<ServiceName> changedBy(ChangeCauses causes, ServiceConfiguration next) {
        return next.services().stream().filter(unit -> causes.touch(next.root(unit).orElseThrow()))
                .map(next.replicated()::serviceOf).distinct().toList();
    }

    void plantIn(PredictionRun cluster) {
        cluster.configuration().nodes().forEach((id, name) -> probes.stream().filter(one -> one.node().equals(name))
                .forEach(one -> cluster.probes().add(id, one)));
        cluster.configuration().nodes().forEach((id, name) -> lacking.forEach((service, nodes) -> {
            if (nodes.contains(name)) {
                cluster.agents().fail(id, service);
                cluster.readiness().add(id, new ServiceName(service));
            }
        }));
    }

    /** Whether a service is down because of a failure that was foretold. */
    boolean explain(ServiceName service, Position end) {
        return end.obstacle().equals(Optional.of(Remark.NOT_STARTED)) && lacking.containsKey(service.text());
    }

    /** The details of why a service is down, which rgmanager cannot know if a probe has foretold the failure. */
    String detail(ServiceName service, Position end) {
        return explain(service, end)
                ? "something that it needs is missing on " + String.join(", ", lacking.get(service.text()))
                        + (ofDraft.containsKey(service.text()) ? "" : "; quorate check says what")
                : end.detail();
    }
}
