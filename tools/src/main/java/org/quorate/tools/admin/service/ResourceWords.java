package org.quorate.tools.admin.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.config.edit.NewElement;
import org.quorate.tools.admin.agents.Agents;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;

/**
 * The words {@code [KEY=VALUE...] [AGENT [KEY=VALUE...]]...} of {@code quorate service add}.
 *
 * @param settings  those of the service
 * @param resources in the order in which they are to start, without children
 */
record ResourceWords(Map<String, String> settings, List<NewElement> resources) {
    /**
     * Reads the words. A resource that needs a name and has none gets that of the service, with its agent's.
     *
     * @param agents resolves an agent's name
     */
    static ResourceWords parse(String service, List<String> words, Agents agents) throws WrongInput {
        var starts = IntStream.concat(IntStream.range(0, words.size()).filter(at -> !Settings.isOne(words.get(at))),
                IntStream.of(words.size())).toArray();
        var resources = new ArrayList<NewElement>();
        for (int i = 0; i + 1 < starts.length; i++) {
            resources.add(resource(service, agents, agents.find(words.get(starts[i])),
                    Settings.parse(words.subList(starts[i] + 1, starts[i + 1]))));
        }
        return new ResourceWords(Settings.parse(words.subList(0, starts[0])), resources);
    }

    private static NewElement resource(String service, Agents agents, Agents.Agent agent, Map<String, String> given)
            throws WrongInput {
        if (agent.kind() == Agents.Kind.FENCE) {
            throw new WrongInput(agent.name() + " is a fence agent, and no resource; 'quorate config edit' adds it");
        }
        var type = agents.type(agent);
        boolean ocf = agent.kind() == Agents.Kind.OCF;
        var settings = new LinkedHashMap<String, String>();
        if (type.primary().filter(key -> key.name().equals("name")).isPresent() && !given.containsKey("ref")) {
            settings.put("name", service + "-" + (ocf ? agent.ocfName().type() : agent.name()));
        }
        if (ocf) {
            settings.put("provider", agent.ocfName().provider());
            settings.put("type", agent.ocfName().type());
        }
        settings.putAll(given);
        return with(NewElement.of(type.name()), settings);
    }

    static NewElement with(NewElement element, Map<String, String> settings) {
        var result = element;
        for (var setting : settings.entrySet()) {
            result = result.with(setting.getKey(), setting.getValue());
        }
        return result;
    }
}
