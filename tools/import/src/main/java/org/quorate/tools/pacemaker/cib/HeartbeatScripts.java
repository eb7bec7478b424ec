package org.quorate.tools.pacemaker.cib;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The scripts of Heartbeat's {@code resource.d}, whose arguments are the parameters 1, 2, and so on. Most only give
 * names to their arguments, and call the OCF agent of the same name.
 */
final class HeartbeatScripts {
    private static final Map<String, List<String>> ARGUMENTS = Map.of("IPaddr", List.of("ip"), "IPaddr2", List.of("ip"),
            "IPsrcaddr", List.of("ipaddress"), "Filesystem", List.of("device", "directory", "fstype", "options"),
            "LVM", List.of("volgrpname"), "Raid1", List.of("raidconf", "raiddev"),
            "MailTo", List.of("email", "subject"), "apache", List.of("configfile"));
    private static final List<String> ADDRESS_PARTS = List.of("ip", "cidr_netmask", "nic", "broadcast");
    private static final Pattern ADDRESS = Pattern.compile("([^/]+)(?:/([^/]+)(?:/([^/0-9][^/]*))?(?:/([0-9.]+))?)?/?");

    private HeartbeatScripts() {}

    /** Whether it is such a wrapper, or its OCF agent, and has arguments that the wrapper knows. */
    static boolean isWrapper(Agent agent, Values parameters) {
        List<String> numbers = parameters.names().stream().filter(name -> name.matches("[0-9]+")).toList();
        boolean heartbeats = agent.standard().equals("heartbeat")
                || agent.standard().equals("ocf") && agent.provider().equals("heartbeat") && !numbers.isEmpty();
        int known = ARGUMENTS.getOrDefault(agent.type(), List.of()).size();
        return heartbeats && known > 0 && !parameters.isIncomplete()
                && numbers.stream().allMatch(name -> name.matches("[1-" + known + "]"));
    }

    /** The parameters of the OCF agent. One that has a name already keeps its value. */
    static Values named(Agent wrapper, Values parameters) {
        var named = new LinkedHashMap<String, String>();
        List<String> names = ARGUMENTS.get(wrapper.type());
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            parameters.get(Integer.toString(i + 1)).ifPresent(value -> named.put(name, value));
        }
        Matcher address = ADDRESS.matcher(named.getOrDefault("ip", ""));
        for (int i = 0; address.matches() && i < ADDRESS_PARTS.size(); i++) {
            if (address.group(i + 1) != null) {
                named.put(ADDRESS_PARTS.get(i), address.group(i + 1));
            }
        }
        if (wrapper.standard().equals("heartbeat") && wrapper.type().equals("IPaddr2")) {
            named.put("lvs_support", "1");
        }
        return parameters.without(name -> name.matches("[0-9]+")).or(Values.of(named));
    }
}
