package org.quorate.rgmanager.whatif;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.whatif.Remark;
import org.quorate.wire.internal.DraftProbe;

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

    void plantIn(Rehearsal cluster) {
        cluster.configuration().nodes().forEach((id, name) -> probes.stream().filter(one -> one.node().equals(name))
                .forEach(one -> cluster.probes().add(id, one)));
        cluster.configuration().nodes().forEach((id, name) -> lacking.forEach((service, nodes) -> {
            if (nodes.contains(name)) {
                cluster.agents().fail(id, service);
                cluster.readiness().add(id, new ServiceName(service));
            }
        }));
    }

    /** The details of why a service is down, which rgmanager cannot know if a probe has foretold the failure. */
    String detail(ServiceName service, Position end) {
        return end.obstacle().equals(Optional.of(Remark.NOT_STARTED)) && lacking.containsKey(service.text())
                ? "something that it needs is missing on " + String.join(", ", lacking.get(service.text()))
                        + (ofDraft.containsKey(service.text()) ? "" : "; quorate check says what")
                : end.detail();
    }
}
