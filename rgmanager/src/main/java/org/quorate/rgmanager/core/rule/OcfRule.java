package org.quorate.rgmanager.core.rule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.OcfMetaData;
import org.quorate.agents.OcfName;
import org.quorate.agents.OcfRoles;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;

/**
 * The types of resources that OCF agents run. All are {@code ocf} to cluster.conf, so that any can be referred to by
 * its name; which agent runs one is said by its provider and type, and what that can do by the agent.
 *
 * <p>Nothing is left out of a service for what its agent says: that one is missing, or that a parameter is, is found
 * when the resource is to be started, and then the service does not start here. Defaults are the agents' own to fill
 * in.
 */
public final class OcfRule {
    public static final String PROVIDER = "provider";
    /** OCF's type: of the resource's type there are as many as there are agents. */
    public static final String VARIANT = "type";

    /** Of an agent that does not say; long enough for any. */
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final List<String> OPERATIONS = List.of("start", "stop", "promote", "demote", "notify");

    private OcfRule() {}

    /** The type as such, for references. */
    static ResourceRule any() {
        return rule("", List.of(), Optional.empty(), List.of(), Optional.empty(), List.of());
    }

    /**
     * The type of resources that one agent runs.
     *
     * @param agent    path of the agent
     * @param metaData what it prints; empty if it is not there or cannot be asked
     * @param elements that name it: whatever is written there is handed to it
     */
    static ResourceRule of(String agent, Optional<Element> metaData, List<Element> elements) {
        Optional<OcfMetaData> known = metaData.flatMap(OcfMetaData::of);
        Set<String> parameters = new LinkedHashSet<>();
        known.ifPresent(k -> parameters.addAll(k.parameters()));
        elements.forEach(e -> e.attributes().forEach(a -> parameters.add(a.name())));
        parameters.removeIf(p -> p.equals("name") || p.equals(PROVIDER) || p.equals(VARIANT) || p.equals("ref")
                || p.startsWith("__"));
        var described = metaData.filter(_ -> known.isPresent());
        var reload = described.flatMap(OcfReload::of);
        List<ActionRule> declared = described.map(root -> actions(root, reload)).orElse(List.of());
        return rule(agent, List.copyOf(parameters), known, declared, metaData.flatMap(OcfRule::pidFile),
                reload.map(OcfReload::parameters).orElse(List.of()));
    }

    private static Optional<String> pidFile(Element root) {
        return root.children("parameters").flatMap(all -> all.children("parameter"))
                .filter(parameter -> ParameterRule.namesPidFile(parameter.attribute("name", "")))
                .flatMap(parameter -> parameter.children("content")).map(content -> content.attribute("default", ""))
                .filter(path -> path.startsWith("/")).findFirst();
    }

    private static ResourceRule rule(String agent, List<String> parameters, Optional<OcfMetaData> known,
            List<ActionRule> declared, Optional<String> pidFile, List<String> reloadable) {
        Set<String> unique = known.map(OcfMetaData::unique).orElseGet(Collections::emptySortedSet);
        List<ParameterRule> all = new ArrayList<>();
        all.add(new ParameterRule("name", true, true, false, false, false, Optional.empty()));
        for (String name : List.of(PROVIDER, VARIANT)) {
            all.add(new ParameterRule(name, false, false, true, false, false, Optional.empty()));
        }
        parameters.forEach(name -> all.add(new ParameterRule(name, false, unique.contains(name), false,
                reloadable.contains(OcfName.parameter(name)), false, Optional.empty())));
        List<ActionRule> actions = new ArrayList<>(declared);
        for (String operation : List.of("start", "stop", "status")) {
            if (actions.stream().noneMatch(a -> a.name().equals(operation))) {
                actions.add(new ActionRule(operation, 0, TIMEOUT,
                        operation.equals("status") ? INTERVAL : Duration.ZERO, true));
            }
        }
        var refusal = known.filter(one -> one.roles() == OcfRoles.NEEDED)
                .map(_ -> OcfRoles.REFUSAL + "; " + OcfRoles.REMEDY);
        return new ResourceRule(OcfName.ELEMENT, agent, all, actions, List.of(), 0, true, true, AgentApi.OCF,
                known.map(OcfMetaData::groups).orElse(List.of()), refusal, pidFile, false, false, false);
    }

    /**
     * What it declares of what rgmanager asks for. Their timeouts are meant: Pacemaker keeps them too. Checks deeper
     * than 0 are run only where cluster.conf has them, as there: most fail until they are told what to look for.
     */
    private static List<ActionRule> actions(Element root, Optional<OcfReload> reload) {
        Map<String, ActionRule> actions = new LinkedHashMap<>();
        root.children("actions").flatMap(all -> all.children("action")).forEach(action -> {
            // Many have a "status" too, which is another operation with times of its own.
            String word = action.attribute("name", "");
            boolean check = word.equals("monitor");
            if (OPERATIONS.contains(word) || reload.map(OcfReload::action).equals(Optional.of(word))
                    || check && LeadingNumber.of(action.attribute("depth", "0")) <= 0) {
                String name = AgentApi.OCF.operation(word);
                Duration interval = action.attribute("interval").map(AgentDuration::parse)
                        .filter(given -> !given.isZero()).orElse(INTERVAL);
                Duration timeout = AgentDuration.parse(action.attribute("timeout", "0"));
                actions.putIfAbsent(name,
                        new ActionRule(name, 0, timeout, check ? interval : Duration.ZERO, !timeout.isZero()));
            }
        });
        return List.copyOf(actions.values());
    }
}
