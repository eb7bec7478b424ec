package org.quorate.tools.pacemaker.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;

/** The STONITH plugins of cluster-glue. A fence agent takes the place of a plugin, or else fence_glue runs it. */
final class FencePlugins {
    static final String BRIDGE = "fence_glue";
    /** Keeps a plugin's parameters apart from those of agents: its {@code port} is no outlet, for example. */
    static final String PREFIX = "plugin_";

    private static final Set<String> SBD_WITH_DISK = Set.of("external/sbd", "fence_sbd");
    private static final Set<String> SBD_WITHOUT_DISK = Set.of("fence_watchdog", "watchdog");
    /** They only pretend to fence, ask an administrator, have a node reboot itself, or assist another plugin. */
    private static final Set<String> WITHOUT_DEVICE = Set.of("null", "dummy", "meatware", "suicide", "ssh",
            "external/ssh", "external/stonith-helper", "fence_dummy", "fence_true", "fence_false", "fence_manual");
    /** The parameters that are meant for Pacemaker. */
    private static final Pattern PACEMAKERS = Pattern.compile("pcmk_.*|action|provides|stonith-timeout");
    /** Old configurations have these options of the resource among its parameters. */
    private static final Pattern OPTIONS = Pattern.compile("priority|target[_-]role|is[_-]managed");
    /** The parameters by which plugins name the only machine that they switch. */
    private static final List<String> ONE_NODE = List.of("hostname", "nodename");
    private static final List<String> NODE_LISTS = List.of("hostlist", "HOSTLIST");
    private static final Map<String, Replacement> REPLACEMENTS = Map.of(
            "external/ipmi", new Replacement("fence_ipmilan", Map.of("hostname", "pcmk_host_list", "ipaddr", "ip",
                    "userid", "username", "passwd", "password", "priv", "privlvl", "ipmitool", "ipmitool_path",
                    "interface", "interface")),
            "external/riloe", new Replacement("fence_ilo", Map.of("hostlist", "pcmk_host_list", "ilo_hostname", "ip",
                    "ilo_user", "username", "ilo_password", "password")),
            "external/ibmrsa-telnet", new Replacement("fence_rsa", Map.of("nodename", "pcmk_host_list",
                    "ip_address", "ip", "username", "username", "password", "password")),
            "external/rackpdu", new Replacement("fence_apc_snmp", Map.of("hostlist", "pcmk_host_list", "pduip", "ip",
                    "community", "community")),
            "apcmastersnmp", new Replacement("fence_apc_snmp", Map.of("ipaddr", "ip", "port", "ipport",
                    "community", "community")));

    /** A fence agent, and its names for the plugin's parameters. */
    record Replacement(String agent, Map<String, String> names) {
        Values translate(Values parameters) {
            var translated = new LinkedHashMap<String, String>();
            given(parameters).forEach(name -> translated.putIfAbsent(names.getOrDefault(name, name),
                    parameters.get(name).orElseThrow()));
            // The plugin would ask the device for its nodes.
            translated.remove("pcmk_host_list", "AUTO");
            if ("lanplus".equals(translated.remove("interface"))) {
                translated.put("lanplus", "1");
            }
            return Values.of(translated);
        }
    }

    private FencePlugins() {}

    /** The agent or plugin that does the work, without the wrappers by which each kind can run the other. */
    static String type(Resource device) {
        String type = device.agent().type();
        return (type.equals("fence_legacy") ? device.parameters().get("plugin").orElse(type) : type)
                .replaceFirst("^rhcs/(fence_)?", "fence_");
    }

    static boolean isSbd(String type) {
        return usesSbdDisk(type) || SBD_WITHOUT_DISK.contains(type);
    }

    static boolean usesSbdDisk(String type) {
        return SBD_WITH_DISK.contains(type);
    }

    static boolean needsNoDevice(String type) {
        return WITHOUT_DEVICE.contains(type) || PacemakerRedirect.isAgent(type);
    }

    static boolean isFenceAgent(String type) {
        return type.matches("fence_[\\w.-]+") && !type.equals("fence_legacy");
    }

    /** Whether fence_glue can run a plugin of this name, and give it these parameters. */
    static boolean canRun(String type, Values parameters) {
        return type.matches("(external/)?\\w[\\w.-]*") && !type.equals("fence_legacy") && given(parameters)
                .allMatch(name -> PACEMAKERS.matcher(name).matches() || name.matches("[A-Za-z_]\\w*"));
    }

    /** Empty too if the agent lacks one of the parameters, which may decide what is switched, or how. */
    static Optional<Replacement> replacement(String type, Values parameters) {
        return Optional.ofNullable(REPLACEMENTS.get(type)).filter(replacement -> given(parameters)
                .allMatch(name -> replacement.names().containsKey(name) || PACEMAKERS.matcher(name).matches()));
    }

    /** Whether the plugin would only ask the guest to reboot, which one that hangs does not do. */
    static boolean asksGuest(String type, Values parameters) {
        return type.equals("external/libvirt") && parameters.get("reset_method", "reboot"::equals).isPresent();
    }

    /** The parameters of fence_glue. Those of the plugin that name cluster nodes give the device its list. */
    static Values bridged(String type, Values parameters, Predicate<String> isNode) {
        var bridged = new LinkedHashMap<String, String>(Map.of("plugin", type));
        given(parameters).filter(name -> !name.equals("pcmk_host_argument"))
                .filter(name -> !(name.equals("reset_method") && asksGuest(type, parameters)))
                .forEach(name -> bridged.put(PACEMAKERS.matcher(name).matches() ? name : PREFIX + name,
                        parameters.get(name).orElseThrow()));
        // An entry may give the name of the node's virtual machine after a colon or an equals sign.
        String nodes = Stream.concat(ONE_NODE.stream(), NODE_LISTS.stream())
                .flatMap(name -> parameters.get(name).stream()).flatMap(list -> Stream.of(list.split("[\\s,;]+")))
                .map(entry -> entry.replaceFirst("[:=].*", "")).filter(isNode).collect(Collectors.joining(" "));
        if (!nodes.isEmpty() && !bridged.containsKey("pcmk_host_map")) {
            bridged.putIfAbsent("pcmk_host_list", nodes);
        }
        return Values.of(bridged);
    }

    /** Whether these parameters of fence_glue are those of a plugin for one machine, which they name. */
    static boolean hasOneTarget(Values bridged, Predicate<String> isListed) {
        return ONE_NODE.stream().flatMap(name -> bridged.get(PREFIX + name).stream())
                .flatMap(list -> Stream.of(list.split("[\\s,;]+"))).anyMatch(isListed);
    }

    private static Stream<String> given(Values parameters) {
        return parameters.names().stream().filter(name -> !name.equals("plugin") && !OPTIONS.matcher(name).matches());
    }
}
