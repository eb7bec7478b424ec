package org.quorate.agents.ready;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agents.MetaDataQuery;
import org.quorate.agents.MetaDataText;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.metadata.AgentDescription;

/**
 * The parts of an agent's metadata that decide how it is asked.
 *
 * @param defaults    by parameter
 * @param startLevels by the type of a child
 */
record AgentTraits(Path agent, boolean hasReady, boolean validates, Map<String, String> defaults,
        Map<String, Integer> startLevels) {
    static Optional<AgentTraits> of(Path agent, Element metadata) {
        return AgentDescription.of(metadata).map(description -> {
            var special = metadata.children("special").filter(one -> one.attribute("tag", "").equals("rgmanager"))
                    .findFirst().orElse(metadata);
            var defaults = new HashMap<String, String>();
            description.parameters().forEach(one -> one.preset().ifPresent(value -> defaults.put(one.name(), value)));
            var levels = new HashMap<String, Integer>();
            special.children("child").forEach(child -> child.attribute("start")
                    .ifPresent(level -> levels.put(child.attribute("type", ""), LeadingNumber.of(level))));
            return new AgentTraits(agent,
                    special.children("attributes").anyMatch(one -> one.attribute("ready", "").equals("1")),
                    description.actions().contains("validate-all"), defaults, levels);
        });
    }

    /** Asks each agent once for each version of its file. Any thread may use it. */
    static final class Cache {
        private final Map<Version, Optional<AgentTraits>> known = new ConcurrentHashMap<>();

        private record Version(Path agent, FileTime changed) {}

        /** Empty for an agent that is missing or has no metadata. */
        Optional<AgentTraits> of(Path agent, Path ocfRoot) {
            try {
                var version = new Version(agent, Files.getLastModifiedTime(agent));
                var traits = known.get(version);
                if (traits == null) {
                    traits = MetaDataText.parse(MetaDataQuery.ask(agent, ocfRoot))
                            .flatMap(metadata -> AgentTraits.of(agent, metadata));
                    known.put(version, traits);
                }
                return traits.filter(_ -> Files.isExecutable(agent));
            } catch (IOException missing) {
                return Optional.empty();
            }
        }

        void forgetFailures() {
            known.values().removeIf(Optional::isEmpty);
        }
    }
}
