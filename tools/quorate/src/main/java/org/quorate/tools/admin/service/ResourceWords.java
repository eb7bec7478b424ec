package org.quorate.tools.admin.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.tools.admin.agents.Agents;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;

/**
 * The words {@code [KEY=VALUE...] [AGENT [KEY=VALUE...]]...} of {@code quorate service add}.
 *
 * @param settings  those of the service
 * @param resources in the order in which they are to start, without children
 */
record ResourceWords(Map<String, String> settings, List<Resource> resources) {
    /** A resource as it was given, and the name that it gets if it needs one and has none. */
    record Resource(NewElement element, Optional<String> defaultName) {
        /** Whether these words have added that element before, so that a command can be given twice. */
        boolean matches(Element other) {
            return other.name().equals(element.name())
                    && defaultName.map(name -> other.attribute("name", "").matches(Pattern.quote(name) + "(-\\d+)?"))
                            .orElse(true)
                    && element.attributes().stream()
                            .allMatch(setting -> other.attribute(setting.name()).equals(Optional.of(setting.value())));
        }

        /** The element with its name. A default name that is taken gets a number. */
        NewElement named(Set<String> taken) {
            return defaultName.flatMap(name -> IntStream.rangeClosed(1, taken.size() + 1)
                            .mapToObj(number -> number == 1 ? name : name + "-" + number)
                            .filter(free -> !taken.contains(free)).findFirst())
                    .map(name -> new NewElement(element.name(), Stream.concat(Stream.of(new Setting("name", name)),
                            element.attributes().stream()).toList(), List.of())).orElse(element);
        }
    }

    /**
     * Reads the words. A resource that needs a name and has none gets that of the service, with its agent's.
     *
     * @param agents resolves an agent's name
     */
    static ResourceWords parse(String service, List<String> words, Agents agents) throws WrongInput {
        var starts = IntStream.concat(IntStream.range(0, words.size()).filter(at -> !Settings.isOne(words.get(at))),
                IntStream.of(words.size())).toArray();
        var resources = new ArrayList<Resource>();
        for (int i = 0; i + 1 < starts.length; i++) {
            resources.add(resource(service, agents, agents.find(words.get(starts[i])),
                    Settings.parse(words.subList(starts[i] + 1, starts[i + 1]))));
        }
        return new ResourceWords(Settings.parse(words.subList(0, starts[0])), resources);
    }

    private static Resource resource(String service, Agents agents, Agents.Agent agent, Map<String, String> given)
            throws WrongInput {
        if (agent.kind() == Agents.Kind.FENCE) {
            throw new WrongInput(agent.name() + " is a fence agent, and no resource; 'quorate config edit' adds it");
        }
        var type = agents.type(agent);
        boolean ocf = agent.kind() == Agents.Kind.OCF;
        var settings = new LinkedHashMap<String, String>();
        var name = type.primary().filter(key -> key.name().equals("name"))
                .filter(_ -> !given.containsKey("ref") && !given.containsKey("name"))
                .map(_ -> service + "-" + agent.shortName());
        if (given.containsKey("name")) {
            settings.put("name", given.get("name"));
        }
        if (ocf) {
            settings.put("provider", agent.ocfName().provider());
            settings.put("type", agent.ocfName().type());
        }
        settings.putAll(given);
        return new Resource(with(NewElement.of(type.name()), settings), name);
    }

    static NewElement with(NewElement element, Map<String, String> settings) {
        var result = element;
        for (var setting : settings.entrySet()) {
            result = result.with(setting.getKey(), setting.getValue());
        }
        return result;
    }
}
