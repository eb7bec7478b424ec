package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problem.Severity;
import org.quorate.config.xml.Spelling;

/** Checks OCF resources in cluster.conf against the installed agents' metadata. Each agent is asked. */
public final class OcfProblems {
    private final OcfFolder folder;
    private final Map<String, List<Element>> references;
    private final List<Problem> found = new ArrayList<>();
    /** The names of the OCF resources that are promoted on a primary. */
    private final Set<String> promoted;

    private OcfProblems(OcfFolder folder, Element cluster) {
        this.folder = folder;
        references = OcfName.references(cluster);
        promoted = ServiceSettings.allOf(cluster).values().stream().filter(ServiceSettings::hasPrimary)
                .flatMap(ServiceSettings::instanceElements).filter(use -> use.name().equals(OcfName.ELEMENT))
                .map(use -> use.attribute("ref", use.attribute("name", ""))).collect(Collectors.toSet());
    }

    /** All that is to be said; of agents that are not installed just that, as a notice. */
    public static List<Problem> of(Element cluster, OcfFolder folder) {
        OcfProblems problems = new OcfProblems(folder, cluster);
        OcfName.in(cluster).forEach(problems::judge);
        return List.copyOf(problems.found);
    }

    private void judge(OcfName name, List<Element> elements) {
        Optional<OcfMetaData> known = ask(name);
        found.addAll(OcfDuplicates.among(name, elements, references, known));
        Optional<String> call = PacemakerCalls.first(name, folder.agent(name));
        for (Element element : elements) {
            if (element.attribute("ref").isPresent()) {
                continue;
            }
            if (known.isEmpty()) {
                add(element, Severity.NOTICE, "ocf-unasked", name + " cannot be queried on this node",
                        "its parameters are not checked");
            } else if (name.type().equals("galera")) {
                add(element, Severity.ERROR, "ocf-promotable", name + " is refused: it needs several primaries",
                        "run the bootstrapped servers as systemd instances");
            } else if (known.get().roles() == OcfRoles.NEEDED && !isPromoted(element)) {
                add(element, Severity.ERROR, "ocf-promotable", name + " is refused: " + OcfRoles.REFUSAL,
                        OcfRoles.REMEDY);
            } else {
                judge(name, known.get(), element);
                call.ifPresent(command -> add(element, Severity.WARNING, "ocf-pacemaker", name + " calls Pacemaker's "
                        + command + ", which does not work here", "use another agent, or test this one well"));
            }
            element.children("action").filter(OcfProblems::isUselessCheck).forEach(action -> add(action,
                    Severity.WARNING, "ocf-depth", "monitor of depth " + action.attribute("depth", "")
                            + " never runs without an interval and a timeout", "set both"));
        }
    }

    private boolean isPromoted(Element resource) {
        return promoted.contains(resource.attribute("name", ""));
    }

    private void judge(OcfName name, OcfMetaData agent, Element element) {
        if (agent.roles() == OcfRoles.UNKNOWN && !isPromoted(element)) {
            add(element, Severity.WARNING, "ocf-roles", name + " has a promote action, which is never run",
                    "make sure that it serves after start alone");
        }
        for (Element.Attribute attribute : element.attributes()) {
            String parameter = attribute.name();
            // No agent declares the variables that it gets from Pacemaker.
            boolean ours = List.of("name", "provider", "type").contains(parameter) || parameter.startsWith("__")
                    || parameter.startsWith("CRM_meta_");
            if (!ours && !agent.parameters().contains(OcfName.parameter(parameter))) {
                add(element, Severity.WARNING, "ocf-parameter", name + " has no parameter " + parameter,
                        Spelling.near(parameter, agent.parameters()).orElse("it is passed to the agent anyway"));
            }
        }
        for (String parameter : agent.required()) {
            if (element.attribute(parameter).filter(value -> !value.isEmpty()).isEmpty()) {
                add(element, Severity.ERROR, "parameter-missing", name + " needs the parameter " + parameter,
                        "set its " + parameter);
            }
        }
    }

    /** An agent's own times are not taken for a deeper check: it is run as cluster.conf has it, or not at all. */
    private static boolean isUselessCheck(Element action) {
        return List.of("monitor", "status").contains(action.attribute("name", ""))
                && action.attribute("depth", "").matches("0*[1-9][0-9]*")
                && (action.attribute("interval").isEmpty() || action.attribute("timeout").isEmpty());
    }

    private Optional<OcfMetaData> ask(OcfName name) {
        Path agent = folder.agent(name);
        try {
            return Files.isExecutable(agent)
                    ? MetaDataText.parse(MetaDataQuery.ask(agent, folder.root())).flatMap(OcfMetaData::of)
                    : Optional.empty();
        } catch (IOException silent) {
            // One that cannot be run cannot be asked, which is what is told of it.
            return Optional.empty();
        }
    }

    private void add(Element at, Severity severity, String code, String what, String remedy) {
        found.add(new Problem(at.at(), severity, what, remedy, code));
    }
}
