package org.quorate.rgmanager.whatif;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.quorate.agents.OcfFolder;
import org.quorate.rgmanager.agent.AgentFolder;
import org.quorate.rgmanager.agent.MetaDataCache;
import org.quorate.rgmanager.agent.OcfAgents;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.system.Paths;
import org.quorate.whatif.Outcome;
import org.quorate.whatif.Plan;
import org.quorate.whatif.Preview;
import org.quorate.whatif.model.ServiceModel;
import org.quorate.wire.Cbor;

/** Predictions by the metadata of this machine's agents. */
public final class InstalledServiceModel implements ServiceModel {
    /** For the service loader. */
    public InstalledServiceModel() {}

    @Override
    public Function<Loss, List<Outcome>> from(Origin origin, Paths paths) throws IOException, InterruptedException {
        var rules = rules(origin, paths);
        return new ServiceForecast(ServiceConfiguration.read(origin.config(), rules), state(origin),
                origin.draft().map(draft -> ServiceConfiguration.read(draft, rules)), origin.lacking())::after;
    }

    @Override
    public Preview effect(Origin origin, List<Plan.Step> orders, Paths paths)
            throws IOException, InterruptedException {
        var rules = rules(origin, paths);
        return ChangePreview.of(ServiceConfiguration.read(origin.config(), rules), state(origin),
                origin.draft().map(draft -> ServiceConfiguration.read(draft, rules)), orders, origin.lacking());
    }

    private static ManagerSnapshot state(Origin origin) throws IOException {
        return origin.snapshot().isEmpty() ? ManagerSnapshot.NONE
                : Cbor.read(origin.snapshot().get().state(), ManagerSnapshot.class);
    }

    private static ResourceRules rules(Origin origin, Paths paths) throws IOException, InterruptedException {
        var cache = MetaDataCache.of(paths);
        ResourceRules.Reader reader;
        try {
            reader = new AgentFolder(paths.agentFolder(), cache, _ -> { }).read();
        } catch (IOException unreadable) {
            throw new IOException(AgentFolder.unreadable(paths.agentFolder(), unreadable), unreadable);
        }
        new OcfAgents(OcfFolder.of(paths), cache, _ -> { })
                .read(reader, origin.config().root(), origin.draft().orElse(origin.config()).root());
        return reader.rules();
    }
}
