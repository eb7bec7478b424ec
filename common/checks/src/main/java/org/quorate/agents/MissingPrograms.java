package org.quorate.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.validation.ResourceNaming;
import org.quorate.config.xml.Element;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.system.Paths;

/**
 * Programs that a cluster.conf needs and this machine lacks: resource agents, fence agents, the files of scripts, and
 * devices. Only services that the node may run count, and of them only what no other resource brings with it. A script
 * also needs its {@link StatusAction}.
 */
public final class MissingPrograms {
    /** Types that bring no device and no files outside their mount point to the node that starts them. */
    private static final Set<String> BRING_NOTHING = Set.of("service", "ip", "script", "fs", "action", "apache",
            "mysql", "named", "openldap", "postgres-8", "samba", "tomcat-6", "nfsexport", "nfsclient", "nfsserver",
            "netfs", "clusterfs", "systemd", "postgres", ServiceSettings.PRIMARY);
    /** Types that bring devices, and no other files. */
    private static final Set<String> BRING_DEVICES = Set.of("lvm", "drbd");
    private static final Pattern TAG = Pattern.compile("(LABEL|UUID)=([\\w-]+)");

    /** A person reads them, and members tell them each other. */
    private static final int MOST = 50;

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
                device.attribute("agent").filter(agent -> !agent.isEmpty() && !PacemakerRedirect.isAgent(agent)
                        && !known.computeIfAbsent("fence " + agent, _ -> hasFenceAgent(agent)))
                        .ifPresent(agent -> missing.putIfAbsent("fence agent " + agent, called(device))));
        var mounts = ClusterMounts.of(cluster);
        for (Element rm : cluster.children("rm").toList()) {
            var index = new RmIndex(rm);
            for (Element service : rm.children()) {
                if (List.of("service", "vm").contains(service.name()) && index.runsOn(node, service)) {
                    var parts = index.parts(service);
                    ofService(parts, mounts, known, true).forEach(missing::putIfAbsent);
                    // Such a service can run, so this is no lack that would keep it from a node.
                    withoutStatus(parts, mounts, StatusAction.IGNORED, "checks cannot tell whether it runs", missing);
                }
            }
        }
        helpers(cluster, mounts, missing);
        List<String> lines = new ArrayList<>();
        missing.entrySet().stream().limit(MOST).forEach(one -> lines.add(one.getKey() + " for " + one.getValue()));
        if (missing.size() > MOST) {
            lines.add((missing.size() - MOST) + " other required programs, files or devices");
        }
        return lines;
    }

    private void agent(Element element, Map<String, Boolean> known, Map<String, String> missing) {
        if (element.name().equalsIgnoreCase(OcfName.ELEMENT)) {
            OcfName.of(element).filter(name -> !Files.isExecutable(ocf.agent(name)))
                    .ifPresent(name -> missing.putIfAbsent("resource agent " + name, called(element)));
            OcfName.of(element).ifPresent(name -> unixVersion(ocf.agent(name).toString(), element, missing));
        } else if (ResourceNaming.isResource(element) && !element.name().equals(ServiceSettings.PRIMARY)
                && !known.computeIfAbsent(element.name(), resourceAgents::has)) {
            missing.putIfAbsent("resource agent " + element.name(), called(element));
            resourceAgents.usual(element.name()).forEach(agent -> unixVersion(agent.toString(), element, missing));
        }
    }

    boolean hasFenceAgent(String agent) {
        return fenceAgents.find(agent).isPresent();
    }

    /**
     * The things that one service misses, each with the first resource that needs it.
     *
     * @param withDevices false if the agents are asked for their devices
     */
    Map<String, String> ofService(List<Element> parts, ClusterMounts mounts, Map<String, Boolean> known,
            boolean withDevices) {
        Map<String, String> missing = new LinkedHashMap<>();
        parts.forEach(part -> agent(part, known, missing));
        var others = bringing(parts);
        for (Element part : parts) {
            Optional<Path> file = switch (part.name()) {
                case "script" -> scriptFile(part, mounts).filter(_ -> BRING_DEVICES.containsAll(others));
                case "fs", "clusterfs" -> part.attribute("device").filter(_ -> withDevices && others.isEmpty())
                        .flatMap(MissingPrograms::deviceFile);
                default -> Optional.empty();
            };
            file.filter(path -> !Files.exists(path))
                    .ifPresent(path -> missing.putIfAbsent(path.toString(), called(part)));
            file.filter(_ -> part.name().equals("script"))
                    .ifPresent(path -> unixVersion(path.toString(), part, missing));
        }
        withoutStatus(parts, mounts, StatusAction.REFUSED, "every check would fail", missing);
        return missing;
    }

    private static void withoutStatus(List<Element> parts, ClusterMounts mounts, StatusAction kind, String effect,
            Map<String, String> missing) {
        if (switchesOffACheck(parts)) {
            return;
        }
        scripts(parts).forEach(part -> scriptFile(part, mounts).filter(path -> StatusAction.of(path) == kind)
                .ifPresent(path -> missing.putIfAbsent("status action in " + path + " (" + effect + "; add one)",
                        called(part))));
    }

    /** The action may stand in a shared resource or in the reference to it, so any in the service counts. */
    private static boolean switchesOffACheck(List<Element> parts) {
        return parts.stream().flatMap(part -> Stream.concat(Stream.of(part), part.children("action")))
                .anyMatch(one -> one.name().equals("action")
                        && one.attribute("name", "").matches("(?i)status|monitor")
                        && one.attribute("interval", "1").matches("[^1-9]*"));
    }

    /** The scripts of a service that are there, but cannot be run. */
    static List<Obstacle> obstacles(String service, List<Element> parts, ClusterMounts mounts) {
        return scripts(parts).flatMap(part -> scriptFile(part, mounts).flatMap(ScriptProbe::obstacle).stream())
                .map(why -> new Obstacle(Obstacle.Kind.SCRIPT, service, why)).toList();
    }

    private static Stream<Element> scripts(List<Element> parts) {
        return BRING_DEVICES.containsAll(bringing(parts))
                ? parts.stream().filter(part -> part.name().equals("script")) : Stream.empty();
    }

    /** Whether a type is taken to bring no device, and no files outside its mount point. */
    public static boolean bringsNothing(String type) {
        return BRING_NOTHING.contains(type);
    }

    /** The types among the parts that may bring files or devices to the node. */
    private static List<String> bringing(List<Element> parts) {
        return parts.stream().map(Element::name).filter(type -> !BRING_NOTHING.contains(type)).toList();
    }

    private static Optional<Path> scriptFile(Element script, ClusterMounts mounts) {
        return script.attribute("file").flatMap(ClusterMounts::absolute).filter(path -> !mounts.cover(path));
    }

    /** A label or UUID can only be found without reading the disks if udev keeps links for them. */
    private static Optional<Path> deviceFile(String device) {
        var tag = TAG.matcher(device);
        if (tag.matches() && Files.exists(Path.of("/run/udev/control"))) {
            return Optional.of(Path.of("/dev/disk/by-" + tag.group(1).toLowerCase(Locale.ROOT), tag.group(2)));
        }
        return ClusterMounts.absolute(device).filter(path -> path.startsWith("/dev"));
    }

    /** Event scripts, notifications, checks, heuristics, fence agents and their password scripts. */
    private void helpers(Element element, ClusterMounts mounts, Map<String, String> missing) {
        Stream<String> commands = switch (element.name()) {
            case "event" -> element.attribute("file").map(file -> file.startsWith("/") ? file
                    : resourceAgents.folder() + "/" + file).stream();
            case "notify", "check", "heuristic" -> element.attribute("program").stream();
            case "vm" -> element.attribute("status_program").stream();
            case "fencedevice", "device" -> Stream.of(element.attribute("passwd_script"),
                    element.attribute("password_script"), element.attribute("agent").filter(agent -> !agent.isEmpty())
                            .flatMap(fenceAgents::find).map(Path::toString)).flatMap(Optional::stream);
            default -> Stream.empty();
        };
        commands.flatMap(command -> ClusterMounts.absolute(command.strip().split("\\s", 2)[0]).stream())
                .filter(path -> !mounts.cover(path)).forEach(path -> unixVersion(path.toString(), element, missing));
        element.children().forEach(child -> helpers(child, mounts, missing));
    }

    private static void unixVersion(String script, Element user, Map<String, String> missing) {
        if (script.startsWith("/")) {
            WindowsScript.trait(Path.of(script)).ifPresent(trait -> missing.putIfAbsent(
                    "Unix version of " + script + " (" + trait + "; convert it with dos2unix)", called(user)));
        }
    }

    private static String called(Element element) {
        return element.name() + " \"" + ResourceNaming.nameOf(element) + "\" (line " + element.at().line() + ")";
    }
}
