package org.quorate.agents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;

/**
 * Programs that a cluster.conf needs and this machine lacks: resource agents, fence agents, the files of scripts, and
 * devices. Only services that the node may run count, and of them only what no other resource brings with it.
 */
public final class MissingPrograms {
    /** Types that bring no device and no folder of files to the node that starts them. */
    private static final Set<String> BRING_NOTHING = Set.of("service", "ip", "script", "fs", "action", "apache",
            "mysql", "named", "openldap", "postgres-8", "samba", "tomcat-6", "nfsexport", "nfsclient", "nfsserver",
            ServiceSettings.PRIMARY);

    /** A person reads them, and members tell them each other. */
    private static final int MOST = 50;

    /** As much as the kernel reads of a {@code #!} line. */
    private static final int FIRST_LINE_BYTES = 256;
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF");
    /** Perl ignores one after an option. */
    private static final Pattern CARRIAGE_RETURN = Pattern.compile("#(?!.*perl -).*\r\n");

    private final InstalledAgents resourceAgents;
    private final OcfFolder ocf;
    private final AgentCatalogue fenceAgents;

    /** Looks for agents in these places. */
    public MissingPrograms(InstalledAgents resourceAgents, OcfFolder ocf, AgentCatalogue fenceAgents) {
        this.resourceAgents = resourceAgents;
        this.ocf = ocf;
        this.fenceAgents = fenceAgents;
    }

    /** Looks where the daemons do. */
    public static MissingPrograms of(Paths paths) {
        return new MissingPrograms(InstalledAgents.of(paths), OcfFolder.of(paths), AgentCatalogue.of(paths));
    }

    /**
     * A line for each agent, script or device, with the first that needs it.
     *
     * @param node whose failover domains count; every service if empty
     */
    public List<String> of(Element cluster, Optional<String> node) {
        Map<String, String> missing = new LinkedHashMap<>();
        Map<String, Boolean> known = new HashMap<>();
        cluster.children("fencedevices").flatMap(all -> all.children("fencedevice")).forEach(device ->
                device.attribute("agent").filter(agent -> !agent.isEmpty()
                        && !known.computeIfAbsent("fence " + agent, _ -> fenceAgents.find(agent).isPresent()))
                        .ifPresent(agent -> missing.putIfAbsent("fence agent " + agent, called(device))));
        for (Element rm : cluster.children("rm").toList()) {
            Element shared = rm.child("resources").orElse(rm);
            for (Element service : rm.children()) {
                if (List.of("service", "vm").contains(service.name()) && runsOn(node, service, rm)) {
                    agents(service, known, missing);
                    files(service, shared, missing);
                }
            }
        }
        List<String> lines = new ArrayList<>();
        missing.entrySet().stream().limit(MOST).forEach(one -> lines.add(one.getKey() + " for " + one.getValue()));
        if (missing.size() > MOST) {
            lines.add((missing.size() - MOST) + " other required programs, files or devices");
        }
        return lines;
    }

    private static boolean runsOn(Optional<String> node, Element service, Element rm) {
        Optional<Element> domain = rm.children("failoverdomains").flatMap(all -> all.children("failoverdomain"))
                .filter(one -> one.attribute("name").isPresent()
                        && one.attribute("name").equals(service.attribute("domain"))).findFirst()
                // A service may leave a domain that is not restricted.
                .filter(one -> one.attribute("restricted", "0").matches("\\s*[-+]?0*[1-9].*"));
        return node.isEmpty() || domain.isEmpty() || domain.get().children("failoverdomainnode")
                .anyMatch(member -> member.attribute("name").equals(node));
    }

    private void agents(Element element, Map<String, Boolean> known, Map<String, String> missing) {
        if (element.name().equalsIgnoreCase(OcfName.ELEMENT)) {
            OcfName.of(element).filter(name -> !Files.isExecutable(ocf.agent(name)))
                    .ifPresent(name -> missing.putIfAbsent("resource agent " + name, called(element)));
        } else if (ResourceNaming.isResource(element) && !element.name().equals(ServiceSettings.PRIMARY)
                && !known.computeIfAbsent(element.name(), resourceAgents::has)) {
            missing.putIfAbsent("resource agent " + element.name(), called(element));
        }
        element.children().forEach(child -> agents(child, known, missing));
    }

    private static void files(Element service, Element shared, Map<String, String> missing) {
        List<Element> parts = new ArrayList<>();
        collect(service, shared, parts);
        if (parts.stream().anyMatch(part -> !BRING_NOTHING.contains(part.name()))) {
            return;
        }
        List<String> mounted = parts.stream().flatMap(part -> part.attribute("mountpoint").stream()).toList();
        for (Element part : parts) {
            Optional<String> file = switch (part.name()) {
                case "script" -> part.attribute("file").filter(path -> isHere(path, mounted));
                case "fs" -> part.attribute("device").filter(path -> path.startsWith("/dev/"));
                default -> Optional.empty();
            };
            file.filter(path -> path.startsWith("/") && !Files.exists(Path.of(path)))
                    .ifPresent(path -> missing.putIfAbsent(path, called(part)));
            file.filter(path -> part.name().equals("script") && path.startsWith("/"))
                    .flatMap(path -> windowsTrait(Path.of(path))
                            .map(trait -> "Unix version of " + path + " (" + trait + "; convert it with dos2unix)"))
                    .ifPresent(what -> missing.putIfAbsent(what, called(part)));
        }
    }

    /** The sign that a script was saved on Windows, which hides or spoils its {@code #!} line. */
    private static Optional<String> windowsTrait(Path script) {
        if (!Files.isRegularFile(script)) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(script)) {
            String start = new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1);
            if (BYTE_ORDER_MARK.matcher(start).lookingAt()) {
                return Optional.of("it begins with a byte order mark");
            }
            return CARRIAGE_RETURN.matcher(start).lookingAt()
                    ? Optional.of("the first line ends with a carriage return") : Optional.empty();
        } catch (IOException unreadable) {
            // The validator may run as a user who cannot read it.
            return Optional.empty();
        }
    }

    private static boolean isHere(String path, Collection<String> mounted) {
        return mounted.stream().noneMatch(folder -> path.startsWith(folder.endsWith("/") ? folder : folder + "/"));
    }

    /** All that a service is made of, each where it is defined. */
    private static void collect(Element element, Element shared, List<Element> parts) {
        parts.add(element.attribute("ref").flatMap(to -> shared.children(element.name())
                .filter(one -> ResourceNaming.nameOf(one).equals(to)).findFirst()).orElse(element));
        element.children().forEach(child -> collect(child, shared, parts));
    }

    private static String called(Element element) {
        return element.name() + " \"" + ResourceNaming.nameOf(element) + "\" (line " + element.at().line() + ")";
    }
}
