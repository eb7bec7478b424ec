package org.quorate.cause;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The advice for a fence agent's failure. Many agents have one message for several causes; the advice then names all
 * of them. It names none that the output does not support.
 *
 * @param agent the program's name, such as {@code fence_ipmilan}
 * @param given the names of the parameters that it was given
 */
public record DeviceRemedy(String agent, Set<String> given) {
    private static final Pattern EXPIRED = Pattern.compile("(?i)certificate (has expired|is not yet valid)");
    private static final Pattern OTHER_NAME = Pattern.compile("hostname '[^']*' doesn't match|(Hostname|IP address)"
            + " mismatch|certificate subject name .{0,200}(does not match|matches) target");
    private static final Pattern UNTRUSTED = Pattern.compile("(?i)certificate verif(y|ication) failed|self.signed cert"
            + "|SSL certificate problem|unable to get local issuer|certificate is not trusted|issuer is not recogni");
    private static final Pattern REFUSED_LOGIN = Pattern.compile("(?i)(returned|status|error|HTTP|code):? 401\\b"
            + "|\\b401:? (Client Error|Unauthori)|^401: |RAKP 2 HMAC is invalid|unauthorized name|login incorrect"
            + "|authentication fail|(invalid|unknown|incorrect|wrong|bad) (user ?name|password|credentials)");
    private static final Pattern UNREACHABLE = Pattern.compile("(?i)connection refused|no route to host|network is"
            + " unreachable|name or service not known|failure in name resolution|could not resolve host"
            + "|failed to connect to \\S+ port|Connection to \\S+ timed out");
    private static final Pattern NO_LOGIN = Pattern.compile("Unable to connect/login to fencing device");
    private static final Pattern NO_SESSION = Pattern.compile("Unable to establish (IPMI|LAN)");
    private static final Pattern NO_STATUS = Pattern.compile("Unable to obtain correct plug status");
    private static final Pattern NO_SYSTEM = Pattern.compile("Unable to get PowerState|_request: Expecting value"
            + "|KeyError: 'Members'");
    private static final Pattern NO_SNMP = Pattern.compile("Timeout: No Response from|snmp\\w+: Timeout");

    private static final Pattern IPMI_AGENT = Pattern.compile("fence_(ipmilan(plus)?|ilo[345]|imm|idrac)");
    /** They use TLS without being told. */
    private static final Pattern TLS_AGENT = Pattern.compile("fence_(vmware_(rest|soap|vcloud)|pve|ilo2?|rhevm)");
    private static final String INSECURE = ", or set ssl_insecure=\"1\", which lets others on that network pose as the"
            + " device and read the password";

    /** Copies the set. */
    public DeviceRemedy {
        given = Set.copyOf(given);
    }

    /** Whether the agent has failed before it could do anything, because Python lacks a module. */
    public static boolean lacksModule(FailureCause cause) {
        return MissingSoftware.module(cause).isPresent();
    }

    /** The cause, and then the advice if there is any. It has no full stop of ours at its end, and may be empty. */
    public String explain(FailureCause cause) {
        return cause.with(MissingSoftware.program(cause, given).or(() -> certificate(cause)).or(() -> certain(cause))
                .or(() -> MissingSoftware.module(cause)).or(() -> ambiguous(cause)));
    }

    private static Optional<String> certificate(FailureCause cause) {
        if (cause.says(EXPIRED)) {
            return Optional.of("Check this node's clock and renew the device's certificate" + INSECURE);
        } else if (cause.says(OTHER_NAME)) {
            return Optional.of("Set ip to a name that the device's certificate has" + INSECURE);
        }
        return when(cause.says(UNTRUSTED), "Make every node trust the device's certificate or its CA" + INSECURE);
    }

    private static Optional<String> certain(FailureCause cause) {
        return when(cause.says(REFUSED_LOGIN), "The device has refused the login. Check username and password")
                .or(() -> when(cause.says(UNREACHABLE), "Check ip, ipport and the network to the device"));
    }

    private Optional<String> ambiguous(FailureCause cause) {
        if (cause.says(NO_SESSION) || IPMI_AGENT.matcher(agent).matches() && cause.says(NO_STATUS)) {
            return Optional.of("The board has refused the login or has not answered. Check ip, username and password,"
                    + " and whether it needs lanplus=\"1\" or another cipher");
        } else if (agent.equals("fence_redfish") && (cause.isEmpty() || cause.says(NO_SYSTEM))) {
            // It ignores the HTTP status, and exits without a word if the answer lists no system.
            return Optional.of("The board has refused the login or has named no system. Check username, password and"
                    + " systems_uri");
        } else if (cause.says(NO_SNMP)) {
            return Optional.of("A device also ignores a wrong community. Check ip, community and snmp_version");
        }
        return when(cause.says(NO_LOGIN), "Check ip, username and password" + (checksCertificate()
                ? ". If they are right, make every node trust the device's certificate" + INSECURE : ""));
    }

    private boolean checksCertificate() {
        return !given.contains("ssl_insecure")
                && (given.contains("ssl") || given.contains("ssl_secure") || TLS_AGENT.matcher(agent).matches());
    }

    private static Optional<String> when(boolean applies, String advice) {
        return Optional.of(advice).filter(_ -> applies);
    }
}
