package org.quorate.tools.pacemaker.cluster;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Values;

/** The STONITH plugins of cluster-glue, which fenced cannot run, and the fence agents that can take their place. */
final class FencePlugins {
    private static final Set<String> SBD = Set.of("external/sbd", "fence_sbd", "fence_watchdog", "watchdog");
    /** They only pretend to fence, ask an administrator, have a node reboot itself, or assist another plugin. */
    private static final Set<String> WITHOUT_DEVICE = Set.of("null", "dummy", "meatware", "suicide", "ssh",
            "external/ssh", "external/stonith-helper");
    private static final Map<String, Replacement> REPLACEMENTS = Map.of(
            "external/ipmi", new Replacement("fence_ipmilan", Map.of("hostname", "pcmk_host_list", "ipaddr", "ip",
                    "userid", "username", "passwd", "password", "priv", "privlvl", "ipmitool", "ipmitool_path")),
            "external/riloe", new Replacement("fence_ilo", Map.of("hostlist", "pcmk_host_list", "ilo_hostname", "ip",
                    "ilo_user", "username", "ilo_password", "password")),
            "external/ibmrsa-telnet", new Replacement("fence_rsa", Map.of("nodename", "pcmk_host_list",
                    "ip_address", "ip")),
            "external/rackpdu", new Replacement("fence_apc_snmp", Map.of("hostlist", "pcmk_host_list", "pduip", "ip")),
            "apcmastersnmp", new Replacement("fence_apc_snmp", Map.of("ipaddr", "ip", "port", "ipport")));

    /** A fence agent, and its names for the plugin's parameters. */
    record Replacement(String agent, Map<String, String> names) {
        Values translate(Values parameters) {
            var translated = new LinkedHashMap<String, String>();
            parameters.all().forEach((name, value) -> translated.putIfAbsent(names.getOrDefault(name, name), value));
            // The plugin would ask the device for its nodes.
            translated.remove("pcmk_host_list", "AUTO");
            if (agent.equals("fence_ipmilan") && "lanplus".equals(translated.remove("interface"))) {
                translated.put("lanplus", "1");
            }
            return Values.of(translated);
        }
    }

    private FencePlugins() {}

    static boolean isSbd(String type) {
        return SBD.contains(type);
    }

    static boolean needsNoDevice(String type) {
        return WITHOUT_DEVICE.contains(type);
    }

    static boolean isFenceAgent(String type) {
        return type.matches("fence_[\\w.-]+") && !type.equals("fence_legacy");
    }

    /** Empty too if the plugin finds outlets in a way of its own, so that the agent might switch the wrong one. */
    static Optional<Replacement> replacement(String type, Values parameters) {
        return Optional.ofNullable(REPLACEMENTS.get(type))
                .filter(_ -> Collections.disjoint(parameters.names(), Set.of("outlet_config", "oid", "names_oid")));
    }
}
