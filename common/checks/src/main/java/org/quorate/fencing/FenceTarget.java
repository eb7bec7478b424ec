package org.quorate.fencing;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;

/**
 * One outlet, blade, machine or key that a fence device acts on, however cluster.conf spells it. Names are not
 * resolved, so a host name and its address are different targets.
 *
 * @param place   where it is
 * @param details other settings that may select it, such as a zone or a switch in a chain
 */
public record FenceTarget(Place place, Map<String, String> details) {
    /** They select a node by its name, even if they have the address of a server. */
    private static final Set<String> BY_NAME = Set.of("fence_gnbd", "fence_kdump", "fence_virt", "fence_xvm");
    /** They select a machine by its plug, although their metadata is that of a board, which ignores the plug. */
    static final Set<String> HIDDEN_PLUG = Set.of("fence_powerman", "fence_vmware");
    /** The default ports of ssh, telnet, HTTP, SNMP, HTTPS and IPMI: all lead to the same device. */
    private static final Set<String> USUAL_PORTS = Set.of("22", "23", "80", "161", "443", "623");
    /** Settings that say how a device is reached or switched, and not what is switched. */
    private static final Pattern NOT_SELECTING = Pattern.compile("agent|action|ip|ipport|plug|port_as_ip|target"
            + "|username|method|delay|lanplus|auth|cipher|privlvl|community|identity_file|hexadecimal_kg|notls|quiet"
            + "|missing_as_off|retry_on|use_sudo|.*(pass|secret|token|timeout|wait|sleep|_path|prompt|separator).*"
            + "|(ssh|ssl|snmp|inet|verbose|debug).*");

    /**
     * The part that two uses of one target always share.
     *
     * @param device its address; the agent's name if it has none
     * @param plug   empty for a device with one machine
     */
    public record Place(String device, String plug) {
        @Override
        public String toString() {
            return plug.isEmpty() ? device : "\"" + plug + "\" of " + device;
        }
    }

    /** Whether a parameter may choose the machine, so that one node's value must never be used for another. */
    public static boolean selectsBy(String parameter) {
        String name = OldSpellings.current(parameter.replace('-', '_'));
        return List.of("ip", "ipport", "plug", "target").contains(name) || !NOT_SELECTING.matcher(name).matches();
    }

    /** The targets of one node's use of a device: several if it lists several plugs. */
    static List<FenceTarget> of(FenceDevice device, String node, AgentMetadata agent) {
        var settings = settings(device);
        // Such an agent ignores the plug, unless it is told to use it as the address.
        if (agent.arguments().contains("port_as_ip") && !HIDDEN_PLUG.contains(device.agentName())
                || settings.containsKey("port_as_ip")) {
            var plug = settings.remove("plug");
            if (plug != null && settings.containsKey("port_as_ip")) {
                settings.put("ip", plug);
            }
        }
        var address = address(settings);
        boolean byName = address.isEmpty() || BY_NAME.contains(device.agentName())
                || agent.arguments().contains("nodename");
        var selector = Stream.of(address.isEmpty() ? "key" : "plug", "plug", "uuid", byName ? "nodename" : "uuid")
                .filter(settings::containsKey).findFirst();
        var plugs = selector.map(settings::remove).orElse(byName ? node : "")
                .split(Pattern.quote(settings.getOrDefault("plug_separator", ",")), -1);
        settings.keySet().removeIf(name -> NOT_SELECTING.matcher(name).matches()
                || selector.isPresent() && name.equals("nodename"));
        var where = address.orElse(device.agentName());
        return Arrays.stream(plugs).map(plug -> at(where, plug.strip(), settings)).toList();
    }

    private static FenceTarget at(String device, String plug, Map<String, String> settings) {
        var details = new TreeMap<>(settings);
        var outlet = plug;
        // The spelling of fence_apc for an outlet of one switch in a chain.
        if (plug.matches("[0-9]+:[0-9]+")) {
            details.put("switch", plug.substring(0, plug.indexOf(':')));
            outlet = plug.substring(plug.indexOf(':') + 1);
        }
        return new FenceTarget(new Place(device, outlet.replaceFirst("^0+(?=[0-9]+$)", "")), details);
    }

    /** The values that are not blank, by today's names. The node's own win, as in {@link AgentInput}. */
    static Map<String, String> settings(FenceDevice device) {
        var settings = new TreeMap<String, String>();
        for (Setting setting : Stream.concat(device.own().stream(), device.shared().stream()).toList()) {
            settings.putIfAbsent(OldSpellings.current(setting.name().replace('-', '_')), setting.value().strip());
        }
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    private static Optional<String> address(Map<String, String> settings) {
        var port = Optional.ofNullable(settings.get("ipport")).filter(number -> !USUAL_PORTS.contains(number));
        return Optional.ofNullable(settings.get("ip")).map(ip -> ip.toLowerCase(Locale.ROOT))
                .map(ip -> ip.replaceAll("^\\[|[\\].]$", "") + port.map(number -> ":" + number).orElse("")
                        + Optional.ofNullable(settings.get("target")).map(board -> " target " + board).orElse(""));
    }

    /** Whether another target in the same place is this one: no setting that both have tells them apart. */
    boolean isSameAs(FenceTarget other) {
        return place.equals(other.place) && details.entrySet().stream()
                .allMatch(one -> other.details.getOrDefault(one.getKey(), one.getValue()).equals(one.getValue()));
    }
}
