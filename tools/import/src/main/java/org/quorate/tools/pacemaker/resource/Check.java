package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Tag;

/**
 * A {@code ping}, {@code pingd} or {@code ethmonitor} resource, which counts the targets that work in a node attribute.
 *
 * @param attribute  that node attribute
 * @param multiplier what each working target adds to it
 * @param targets    host names or addresses, or one network interface
 */
public record Check(Resource resource, String attribute, int multiplier, List<String> targets) {
    private static final int MOST_TARGETS = 100;
    private static final String USUAL_ATTRIBUTE = "pingd";
    private static final int USUAL_INTERVAL = 10;
    private static final int USUAL_ATTEMPTS = 3;

    /** Whether a resource is of this kind. */
    public static boolean isOne(Resource primitive) {
        return primitive.agent().isOcf("ping", "pingd", "ethmonitor");
    }

    /** The attribute of a ping resource that names no hosts, as under Heartbeat, which had them in ha.cf. */
    public static Optional<String> attributeWithoutHosts(Resource primitive) {
        Values parameters = primitive.parameters();
        return primitive.agent().isOcf("ping", "pingd") && !parameters.isIncomplete()
                && parameters.get("host_list").orElse("").isBlank()
                ? Optional.of(parameters.get("name").orElse(USUAL_ATTRIBUTE)) : Optional.empty();
    }

    /** Reads one; empty unless its targets are plain names, because they become part of a shell command. */
    public static Optional<Check> of(Resource primitive) {
        Values parameters = primitive.parameters();
        boolean link = primitive.agent().isOcf("ethmonitor");
        String list = parameters.get(link ? "interface" : "host_list").orElse("").strip();
        List<String> targets = Stream.of(list.split("\\s+", -1)).toList();
        if (targets.size() > (link ? 1 : MOST_TARGETS) || parameters.isIncomplete()
                || !targets.stream().allMatch(target -> target.matches("[\\w:][\\w.:%-]{0,253}"))) {
            return Optional.empty();
        }
        return Optional.of(new Check(primitive,
                parameters.get("name").orElse(link ? "ethmonitor-" + list : USUAL_ATTRIBUTE),
                Math.max(1, parameters.number("multiplier").orElse(1)), targets));
    }

    /** What becomes of it, for its note. */
    public String difference() {
        return watchesLink() ? "a check replaces it, and tests only the link's carrier"
                : "a check replaces it, with the same hosts, attempts and interval";
    }

    private boolean watchesLink() {
        return resource.agent().isOcf("ethmonitor");
    }

    /** A {@code check} that passes while at least so many targets work. */
    public Tag tag(String name, int least) {
        var tag = new Tag("check").set("name", name);
        long interval = resource.settings().operations().stream().filter(op -> op.name().equals("monitor"))
                .mapToLong(op -> Seconds.parse(op.options().word("interval", "0")).orElse(0))
                .filter(seconds -> seconds > 0).min().orElse(USUAL_INTERVAL);
        if (watchesLink()) {
            return tag.set("program", "grep -qx 1 /sys/class/net/" + targets.getFirst() + "/carrier")
                    .set("interval", interval);
        }
        // With a deadline, ping tries once a second until one reply has come. A run must end within the interval.
        int attempts = Math.clamp(resource.parameters().number("attempts").orElse(USUAL_ATTEMPTS), 1, 60);
        return tag.set("program", program("ping -q -c1 -w" + attempts + " ", least))
                .set("interval", Math.max(interval, (long) attempts * targets.size() + 1)).set("tko", 1);
    }

    private String program(String ping, int least) {
        if (least == 1 || least == targets.size()) {
            return targets.stream().map(host -> ping + host).collect(Collectors.joining(least == 1 ? " || " : " && "));
        }
        return "n=0; for host in " + String.join(" ", targets) + "; do " + ping + "$host && n=$((n + 1)); done;"
                + " test $n -ge " + least;
    }
}
