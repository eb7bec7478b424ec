package org.quorate.fencing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names of one and the same argument in different generations of agents. A configuration keeps the name that was right
 * when it was written; an agent of today may not know it and would ignore it in silence.
 */
public final class OldSpellings {
    /** Two names that agents of today treat alike, the newer one first. */
    private static final List<List<String>> ALIKE = List.of(
            List.of("action", "option"),
            List.of("plug", "port"),
            List.of("ip", "ipaddr"),
            List.of("username", "login"),
            List.of("password", "passwd"),
            List.of("password_script", "passwd_script"),
            List.of("ssh", "secure"),
            List.of("command_prompt", "cmd_prompt"),
            List.of("debug_file", "debug"),
            List.of("use_sudo", "sudo"));

    /** What an agent may have called the same before; only of use where the agent does not know the name. */
    private static final Map<String, String> FORMERLY = Map.of(
            "blade", "plug",
            "outlet", "plug",
            "vm_name", "plug",
            "domain", "plug",
            "hostname", "ip",
            "user", "username",
            "telnet_port", "ipport",
            "udpport", "ipport");

    private OldSpellings() {}

    /** The other names under which cluster.conf can set an argument of an agent that knows these. */
    public static List<String> otherNames(String name, Set<String> known) {
        return Stream.concat(ALIKE.stream().flatMap(List::stream), FORMERLY.keySet().stream().sorted())
                .filter(other -> !other.equals(name) && canonical(as(other, known)).equals(canonical(name))).toList();
    }

    /** One word for both spellings of an argument, so that an argument given twice is noticed. */
    static String canonical(String name) {
        return pair(name).map(List::getFirst).orElse(name);
    }

    /** Today's name for an argument, however old its spelling is. */
    public static String current(String name) {
        return canonical(FORMERLY.getOrDefault(name, name));
    }

    /** Whether today's agents ignore this spelling. */
    static boolean isObsolete(String name) {
        return FORMERLY.containsKey(name) || name.equals("option");
    }

    /** The spelling that an agent knows; the name itself where it does, or nothing is better. */
    public static String as(String name, Set<String> known) {
        if (known.contains(name)) {
            return name;
        }
        var newest = current(name);
        var spellings = pair(newest).orElse(List.of(newest));
        return spellings.stream().filter(known::contains).findFirst().orElse(name);
    }

    private static Optional<List<String>> pair(String name) {
        return ALIKE.stream().filter(pair -> pair.contains(name)).findFirst();
    }
}
