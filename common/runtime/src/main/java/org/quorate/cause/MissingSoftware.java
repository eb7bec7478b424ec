package org.quorate.cause;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The remedy for a helper program or a Python module that an agent has not found. */
final class MissingSoftware {
    private static final String NAME = "([\\w/.+-]{0,100}[\\w+])";
    private static final Pattern PROGRAM = Pattern.compile(String.join("|",
            "^" + NAME + "(?: tool)? not found or not (?:accessible|executable)",
            "The command was not found or was not executable: " + NAME,
            "^(?:Unable to run|Cannot run command) (?=/)" + NAME,
            // bash, dash, and env in an agent's first line.
            ": " + NAME + ": command not found$", ": \\d+: (?:exec: )?" + NAME + ": not found$",
            "env: '?" + NAME + "'?: No such file"));
    private static final Pattern MODULE = Pattern.compile("(?:No module named|Couldn't import) '?(\\w{1,60})");

    private static final String SNMP = "snmp (net-snmp-utils on RHEL)";
    private static final String SG = "sg3-utils (sg3_utils on RHEL)";
    private static final Map<String, String> PACKAGES = Map.ofEntries(
            Map.entry("ipmitool", "ipmitool"), Map.entry("telnet", "telnet"), Map.entry("sudo", "sudo"),
            Map.entry("ssh", "openssh-client (openssh-clients on RHEL)"),
            Map.entry("snmpwalk", SNMP), Map.entry("snmpget", SNMP), Map.entry("snmpset", SNMP),
            Map.entry("sg_persist", SG), Map.entry("sg_turs", SG), Map.entry("vgs", "lvm2"),
            Map.entry("mpathpersist", "multipath-tools (device-mapper-multipath on RHEL)"),
            Map.entry("gnutls-cli", "gnutls-bin (gnutls-utils on RHEL)"), Map.entry("amttool", "amtterm"),
            Map.entry("powerman", "powerman"), Map.entry("sbd", "sbd"), Map.entry("python3", "python3"));
    /** The modules whose package is called python3-MODULE. */
    private static final Set<String> PACKAGED = Set.of("pexpect", "pycurl", "requests", "suds", "boto3", "kubernetes");

    private MissingSoftware() {}

    /** The advice for a program; {@code given} are the names of the agent's parameters that are set. */
    static Optional<String> program(FailureCause cause, Set<String> given) {
        return cause.find(PROGRAM).map(MissingSoftware::captured).map(path -> {
            String name = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
            String parameter = name.replace("-", "") + "_path";
            return "It needs the program " + (PACKAGES.containsKey(name) ? name + ". Install the package "
                    + PACKAGES.get(name) : cause.quote(path) + ". Install it")
                    + (given.contains(parameter) ? ", or correct " + parameter : "");
        });
    }

    static Optional<String> module(FailureCause cause) {
        return cause.find(MODULE).map(MissingSoftware::captured).map(name -> "It needs the Python module "
                + (PACKAGED.contains(name) ? name + ". Install the package python3-" + name
                        : cause.quote(name) + ". Install it for the Python that runs the agent"));
    }

    private static String captured(MatchResult found) {
        return IntStream.rangeClosed(1, found.groupCount()).filter(group -> found.start(group) >= 0)
                .mapToObj(found::group).findFirst().orElseThrow();
    }
}
