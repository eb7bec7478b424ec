package org.quorate.rgmanager.prediction;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.OcfFolder;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Element;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.rgmanager.AttributeFile;
import org.quorate.rgmanager.agent.AgentFolder;
import org.quorate.rgmanager.agent.MetaDataCache;
import org.quorate.rgmanager.agent.OcfAgents;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.probe.AddedResources;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.watch.CallLimits;
import org.quorate.system.Paths;
import org.quorate.votes.PredictionVotes;
import org.quorate.wire.Cbor;
import org.quorate.wire.RefusedException;

/** Predictions by the metadata of this machine's agents. */
public final class InstalledServiceModel implements ServiceModel {
    /** For the service loader. */
    public InstalledServiceModel() {}

    @Override
    public Function<Loss, List<Outcome>> from(Origin origin, Paths paths) throws IOException, InterruptedException {
        var state = state(origin);
        var history = history(state, paths);
        var rules = rules(origin, history, paths);
        return new ServicePrediction(ServiceConfiguration.read(origin.config(), rules), state, old(state, history,
                rules),
                origin.draft().map(draft -> ServiceConfiguration.read(draft, rules)), origin.lacking())::after;
    }

    @Override
    public Preview effect(Origin origin, List<Plan.Step> orders, Paths paths)
            throws IOException, InterruptedException {
        var state = state(origin);
        var history = history(state, paths);
        var rules = rules(origin, history, paths);
        return ChangePreview.of(ServiceConfiguration.read(origin.config(), rules), state, old(state, history, rules),
                origin.draft().map(draft -> ServiceConfiguration.read(draft, rules)), orders,
                new KnownFailures(origin.lacking(), origin.lackingForDraft(), origin.probes()));
    }

    @Override
    public Preview effect(Origin origin, NodePlan plan, PredictionVotes votes, Paths paths)
            throws IOException, InterruptedException {
        var state = state(origin);
        var history = history(state, paths);
        var rules = rules(origin, history, paths);
        var running = ServiceConfiguration.read(origin.config(), rules);
        return plan.cold() ? new ColdStartPreview(running, AttributeFile.of(paths, origin.config().name()).read())
                        .of(plan.starting(), votes)
                : new NodePreview(running, state, old(state, history, rules), origin.lacking())
                        .of(plan, origin.draft().map(draft -> ServiceConfiguration.read(draft, rules)), votes);
    }

    @Override
    public List<DraftProbe> probe(String node, ClusterConfig active, ClusterConfig draft, Paths paths)
            throws IOException, InterruptedException {
        var rules = rules(new Origin(active, Optional.empty(), Optional.of(draft), Map.of()), List.of(), paths);
        return new DraftProber(node, paths.agentFolder()).probe(
                new AddedResources(ServiceConfiguration.read(active, rules), ServiceConfiguration.read(draft, rules)));
    }

    @Override
    public List<Limit> limits(ClusterConfig config, List<Timed> calls, Paths paths)
            throws IOException, InterruptedException {
        var rules = rules(new Origin(config, Optional.empty(), Optional.empty(), Map.of()), List.of(), paths);
        return calls.stream().map(new CallLimits(ServiceConfiguration.read(config, rules))::of).toList();
    }

    private static ManagerSnapshot state(Origin origin) throws IOException {
        return origin.snapshot().isEmpty() ? ManagerSnapshot.NONE
                : Cbor.read(origin.snapshot().get().state(), ManagerSnapshot.class);
    }

    private static OldDefinitions old(ManagerSnapshot state, List<ClusterConfig> history, ResourceRules rules) {
        return OldDefinitions.of(state, history.stream().map(old -> ServiceConfiguration.read(old, rules)).toList());
    }

    /** The older versions of cluster.conf that services run by. */
    private static List<ClusterConfig> history(ManagerSnapshot state, Paths paths) {
        return state.outdated().values().stream().distinct().flatMap(version -> read(version, paths).stream()).toList();
    }

    /** Only root gets a version, and only while this node's history has it. */
    private static Optional<ClusterConfig> read(int version, Paths paths) {
        try (var ccsd = CcsClient.connect(paths, "what-if")) {
            return ClusterConfig.read(ccsd.version(Integer.toString(version)).document()).toStart().config();
        } catch (IOException | RefusedException unavailable) {
            return Optional.empty();
        }
    }

    private static ResourceRules rules(Origin origin, List<ClusterConfig> history, Paths paths)
            throws IOException, InterruptedException {
        var cache = MetaDataCache.of(paths);
        ResourceRules.Reader reader;
        try {
            reader = new AgentFolder(paths.agentFolder(), cache, _ -> { }).read();
        } catch (IOException unreadable) {
            throw new IOException(AgentFolder.unreadable(paths.agentFolder(), unreadable), unreadable);
        }
        new OcfAgents(OcfFolder.of(paths), cache, _ -> { })
                .read(reader, Stream.of(Stream.of(origin.config()), origin.draft().stream(), history.stream())
                        .flatMap(some -> some).map(ClusterConfig::root).toArray(Element[]::new));
        var rules = reader.rules();
        for (var config : Stream.concat(Stream.of(origin.config()), origin.draft().stream()).toList()) {
            requireAgents(config, rules, paths);
        }
        return rules;
    }

    /** Without its agent, a service is not read at all, and the prediction would say that nothing stops. */
    private static void requireAgents(ClusterConfig config, ResourceRules rules, Paths paths) throws IOException {
        for (String type : List.of("service", "vm")) {
            if (rules.find(type).isEmpty()
                    && config.root().children("rm").flatMap(rm -> rm.children(type)).findAny().isPresent()) {
                throw new IOException(paths.agentFolder() + " has no agent for <" + type + ">, so nothing can be"
                        + " predicted; install the package quorate-agents, or ask on a node");
            }
        }
    }
}
