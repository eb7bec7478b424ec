package org.quorate.conga.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Permission;
import org.quorate.event.EventKinds;
import org.quorate.walk.WalkMode;

/**
 * A call of {@code quorate drill}. It has no place for a patch or its command.
 *
 * @param mode     {@code services}, {@code fence} or {@code crash}
 * @param services none for all, and so are the nodes
 * @param hold     empty for the command's default, and so is the timeout
 */
public record DrillCall(String mode, List<String> services, List<String> nodes, String hold, String timeout) {
    private static final int MOST_NAMES = 1000;

    /** A request to ricci to plan or start a drill for a user of the console. */
    public record Order(DrillCall call, boolean dryRun, String by) {
        public Order {
            Objects.requireNonNull(call);
            CommandOrder.requireUser(by);
        }

        /** The user has seen the plan, and {@code --force} only answers the command's question. */
        List<String> arguments() {
            return Stream.concat(call.arguments().stream(),
                    dryRun ? Stream.of("--dry-run", "--json") : Stream.of("--force", "--no-wait", "--json")).toList();
        }
    }

    public DrillCall {
        services = List.copyOf(services);
        nodes = List.copyOf(nodes);
        if (modeOf(mode) != WalkMode.SERVICES && !services.isEmpty()) {
            throw ApiException.invalid("a drill of the fencing takes no services; choose nodes");
        } else if (services.size() + nodes.size() > MOST_NAMES) {
            throw ApiException.invalid("name at most " + MOST_NAMES + " services and nodes, or none for all");
        }
        Stream.concat(services.stream(), nodes.stream()).forEach(name -> ApiException.require(name,
                "(?!-)\\P{Cntrl}{1,255}", "a name has 1 to 255 printable characters and does not begin with -"));
        Stream.of(hold, timeout).forEach(time -> ApiException.require(time, "([0-9]{1,4}[smh]?)?",
                "hold and timeout take a time such as 30s, 5m or 1h"));
    }

    private static WalkMode modeOf(String name) {
        return Stream.of(WalkMode.values()).filter(one -> !one.patches() && EventKinds.nameOf(one).equals(name))
                .findFirst().orElseThrow(() -> ApiException.invalid(
                        "the mode is services, fence or crash; start a patch in a shell, with 'quorate node patch'"));
    }

    /** Returns this call if it is one of those that the permission is for. */
    public DrillCall within(Permission permission) {
        boolean fences = modeOf(mode) != WalkMode.SERVICES;
        if (fences != (permission == Permission.FENCE)) {
            throw ApiException.invalid("the route for the mode " + mode + " is " + (fences ? "fence" : "service")
                    + "-drills");
        }
        return this;
    }

    private List<String> arguments() {
        var all = new ArrayList<>(List.of(("quorate " + modeOf(mode).words()).split(" ")));
        all.addAll(services);
        nodes.forEach(node -> all.addAll(List.of("--node", node)));
        if (!hold.isEmpty()) {
            all.addAll(List.of("--hold", hold));
        }
        if (!timeout.isEmpty()) {
            all.addAll(List.of("--timeout", timeout));
        }
        return all;
    }

    /** For the audit log. */
    public String line() {
        return String.join(" ", arguments());
    }
}
