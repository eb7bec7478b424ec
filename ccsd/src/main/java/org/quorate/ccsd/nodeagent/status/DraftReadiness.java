package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Additions;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.agents.NotifyPrograms;
import org.quorate.agents.files.FileRoots;
import org.quorate.agents.ready.AgentReadiness;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.essential.EssentialsLookup;
import org.quorate.prediction.PredictorProcess;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.system.Paths;
import org.quorate.wording.Wording;

/** This node's readiness tests and probes, applied to a cluster.conf that is not in force. Any thread may ask. */
record DraftReadiness(Paths paths, String node, MissingPrograms programs, AgentReadiness agents) {
    static final Duration LIMIT = Duration.ofSeconds(100);
    /** The rest of the time is for the report of the agents that have answered. */
    private static final Duration AGENTS_LIMIT = Duration.ofSeconds(90);

    DraftTest of(Document active, ClusterConfig draft, MemberRequest.TestDraft request) {
        var round = new TimedRound(LIMIT);
        var probed = round.start(() -> hasNewResource(active.config(), draft)
                ? probe(new DraftProbe.Request(node, active.bytes(), request.document())) : DraftTest.none(node, ""));
        var task = new FutureTask<>(() -> test(active.config(), draft, request.owners()));
        // A virtual thread would hang together with its carrier.
        Thread.ofPlatform().daemon().name("test-draft").start(task);
        var tests = round.result(task)
                .orElse(DraftTest.none(node, "its files were not read; a mount or an agent may hang"));
        return tests.and(round.result(probed).orElse(DraftTest.none(node, "its probes have not ended")));
    }

    /** Saves a process where a draft only changes rules, or removes something. */
    private static boolean hasNewResource(ClusterConfig active, ClusterConfig draft) {
        return !resources(active).containsAll(resources(draft));
    }

    private static Set<List<String>> resources(ClusterConfig config) {
        return config.root().children("rm").flatMap(rm -> rm.children().stream())
                .filter(one -> !one.name().equals("failoverdomains"))
                .flatMap(one -> one.name().equals("service") ? one.children().stream() : Stream.of(one))
                .flatMap(ServiceSettings::subtree).map(Additions::content).collect(Collectors.toSet());
    }

    private DraftTest probe(DraftProbe.Request request) {
        try {
            return new DraftTest(node, List.of(), "", new PredictorProcess(paths, PredictorProcess.PATIENT,
                    AGENTS_LIMIT, Wording.QUORATE).probe(request));
        } catch (IOException failed) {
            return DraftTest.none(node, "its probes have no result (" + failed.getMessage() + ")");
        }
    }

    private DraftTest test(ClusterConfig active, ClusterConfig draft, Map<String, String> owners)
            throws IOException, InterruptedException {
        var usual = compare(active, draft);
        var additions = new Additions(active.root(), draft.root()).of(service -> node.equals(owners.get(service)));
        return additions.isEmpty() ? usual : usual.and(compare(active, ClusterConfig.despiteErrors(additions.get())));
    }

    private DraftTest compare(ClusterConfig active, ClusterConfig draft) throws IOException, InterruptedException {
        var asked = agents.ofDraft(active.root(), draft.root(), AGENTS_LIMIT);
        var survey = EssentialsLookup.ofNode(node, EssentialsLookup.LOOKUP_LIMIT);
        // The draft comes first, so that a late answer of the name server cannot make an old mistake look new.
        var found = faults(draft, inspect(draft, survey).and(asked.draft().found())).toList();
        var known = faults(active, inspect(active, survey).and(asked.active().found())).collect(Collectors.toSet());
        return new DraftTest(node, found.stream().map(one -> new DraftTest.Fault(one.service(), one.line(),
                one.blocksStart(), !known.contains(one), one.essential())).toList(), asked.draft().untested(),
                List.of(), asked.remarks());
    }

    private Inspection inspect(ClusterConfig config, EssentialsLookup survey) throws IOException {
        return Inspection.of(config, node, paths, programs).and(Inspection.ofEssentials(config, survey));
    }

    private Stream<DraftTest.Fault> faults(ClusterConfig config, Inspection found) {
        return Stream.of(
                found.lacks().stream().map(one -> fault(one.service(), node + " has no " + one.what(), true)),
                found.obstacles().stream().map(one -> fault(one.service(), "on " + node + ", " + one.why(), true)),
                found.atBoot().stream().map(one -> fault(one.service(), "a part of " + one.service()
                        + " starts at boot on " + node + ", by " + one.what(), false)),
                // Without the service, so that renaming it does not make the mistake new.
                found.essentials().stream().map(one -> new DraftTest.Fault("", "on " + node + ", " + one.what(), false,
                        false, true)),
                missingInputs(config),
                new NotifyPrograms(paths.root()).missing(config.root()).stream()
                        .map(what -> fault("", node + " has no " + what, false)),
                found.fencing().stream().map(one -> fault("", one.why(), false))).flatMap(some -> some).distinct();
    }

    private Stream<DraftTest.Fault> missingInputs(ClusterConfig config) {
        var roots = new FileRoots(config.root(), paths);
        return ServiceSettings.allOf(config.root()).values().stream().filter(service -> roots.concern(service, node))
                .flatMap(service -> roots.missingInputs(service).stream()
                        .map(what -> fault(service.name(), node + " has no " + what, false)));
    }

    private static DraftTest.Fault fault(String service, String line, boolean blocksStart) {
        return new DraftTest.Fault(service, line, blocksStart, false);
    }
}
