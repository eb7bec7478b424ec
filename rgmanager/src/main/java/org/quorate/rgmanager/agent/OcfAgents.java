package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.agents.MetaDataQuery;
import org.quorate.agents.MetaDataText;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfName;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.rule.ResourceRules;

/** The OCF agents that a cluster.conf names: only those are asked, since there may be hundreds. */
public final class OcfAgents {
    private final OcfFolder folder;
    private final MetaDataCache cache;
    private final Consumer<String> warnings;

    /**
     * Nothing is read yet.
     *
     * @param cache    what they said before
     * @param warnings takes a line for every agent that cannot be used
     */
    public OcfAgents(OcfFolder folder, MetaDataCache cache, Consumer<String> warnings) {
        this.folder = folder;
        this.cache = cache;
        this.warnings = warnings;
    }

    /** Adds the types of all agents that these configurations name. */
    public void read(ResourceRules.Reader reader, Element... clusters) {
        OcfName.in(clusters).forEach((name, elements) -> {
            Path agent = folder.agent(name);
            reader.addOcf(name, agent.toString(), metaData(name, agent), elements);
        });
    }

    private Optional<Element> metaData(OcfName name, Path agent) {
        if (!Files.isExecutable(agent)) {
            warnings.accept(name + " is not installed here: there is no " + agent);
            return Optional.empty();
        }
        try {
            Optional<Element> root =
                    MetaDataText.parse(cache.of(agent, asked -> MetaDataQuery.ask(asked, folder.root())));
            if (root.isEmpty()) {
                warnings.accept("cannot read the metadata of " + name + ": not valid XML");
            }
            return root;
        } catch (IOException silent) {
            warnings.accept("cannot read the metadata of " + name + ": " + silent.getMessage());
            return Optional.empty();
        }
    }
}
