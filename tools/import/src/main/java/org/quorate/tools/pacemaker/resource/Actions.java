package org.quorate.tools.pacemaker.resource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.tools.pacemaker.cib.Operation;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** The operations of a primitive as {@code action} elements, and what their {@code on-fail} asks of its service. */
public final class Actions {
    private static final String DEPTH = "OCF_CHECK_LEVEL";
    /** Pacemaker's, for a deeper check, which rgmanager runs only if it has a timeout. */
    private static final long USUAL_TIMEOUT = 20;

    private final Resource resource;
    private final Values defaults;
    private final Notes notes;
    private final boolean vm;
    private final Map<String, Long> timeouts = new LinkedHashMap<>();
    private final SortedMap<Integer, List<Operation>> monitors = new TreeMap<>();
    private Recovery recovery = Recovery.RESTART;
    private boolean waitsAfterFailedStop;

    /** The values of {@code recovery}, the more cautious ones last. */
    public enum Recovery { RESTART, RELOCATE, DISABLE }

    /** Converts the operations, given the {@code op_defaults}. */
    public Actions(Resource primitive, Values defaults, Notes notes) {
        this.resource = primitive;
        this.defaults = defaults;
        this.notes = notes;
        this.vm = VirtualMachine.isOne(primitive);
        List<String> timed = primitive.isPromotable() ? List.of("start", "stop", "promote", "demote", "notify")
                : List.of("start", "stop");
        Seconds.parse(defaults.word("timeout", "")).stream().filter(seconds -> seconds > 0)
                .forEach(seconds -> timed.forEach(name -> timeouts.put(name, seconds)));
        waitsAfterFailedStop = defaults.word("on-fail", "").equals("block");
        List<String> unused = new ArrayList<>();
        for (Operation op : primitive.settings().operations()) {
            if (op.name().equals("monitor") && seconds(op, "interval").orElse(0) > 0) {
                monitor(op);
            } else if (timed.contains(op.name()) || vm && op.name().equals("migrate_to")) {
                timed(op);
            } else {
                unused.add(op.origin().id());
                op.element().reported();
            }
        }
        if (!unused.isEmpty()) {
            notes.approximated(primitive.origin(), "the operations " + String.join(", ", unused) + " are not used");
        }
    }

    private void monitor(Operation op) {
        if (!op.options().is("enabled", true) || op.options().word("role", "").equals("stopped")) {
            notes.ignored(op.origin(), "this check is disabled, or is for nodes where the resource is stopped");
            op.element().reported();
            return;
        }
        switch (onFail(op)) {
            case "restart" -> { }
            case "ignore" -> {
                notes.ignored(op.origin(), "its failure is to be ignored, so this check is not converted");
                op.element().reported();
                return;
            }
            case "block", "stop" -> recover(op, Recovery.DISABLE, "the whole service is stopped and disabled");
            case "fence", "standby" -> recover(op, Recovery.RELOCATE, "the service moves, and the node stays in use");
            default -> recover(op, Recovery.RESTART, "the service is restarted");
        }
        others(op);
        monitors.computeIfAbsent(Math.max(0, op.parameters().number(DEPTH).orElse(0)), _ -> new ArrayList<>()).add(op);
    }

    private void recover(Operation op, Recovery wanted, String instead) {
        recovery = wanted.compareTo(recovery) > 0 ? wanted : recovery;
        notes.approximated(op.origin(), "instead of on-fail=" + onFail(op) + ", " + instead);
    }

    private void timed(Operation op) {
        // The schema requires an interval even of an operation that does not recur.
        op.options().get("interval", text -> Seconds.parse(text).orElse(1) == 0);
        seconds(op, "timeout").stream().filter(seconds -> seconds > 0)
                .forEach(seconds -> timeouts.put(op.name().equals("migrate_to") ? "migrate" : op.name(), seconds));
        String onFail = op.options().word("on-fail", "");
        if (op.name().equals("stop")) {
            waitsAfterFailedStop = onFail.isEmpty() ? waitsAfterFailedStop : !onFail.equals("fence");
            if (!Set.of("", "fence", "block").contains(onFail)) {
                notes.approximated(op.origin(), "instead of on-fail=" + onFail + ", the service waits for you");
            }
        } else if (!onFail.isEmpty() && !onFail.equals("restart")) {
            notes.approximated(op.origin(), "on-fail=" + onFail + " is not converted, so another node is tried");
        }
        others(op);
    }

    private void others(Operation op) {
        if (seconds(op, "start-delay").orElse(0) > 0) {
            notes.approximated(op.origin(), "it runs without its start-delay, so it may find the resource not ready");
        }
        if (op.options().get("timeout").isPresent() && seconds(op, "timeout").isEmpty()) {
            notes.approximated(op.origin(), "its timeout is no duration, so the agent's applies");
        }
    }

    private String onFail(Operation op) {
        return op.options().word("on-fail", defaults.word("on-fail", "restart"));
    }

    private OptionalLong seconds(Operation op, String name) {
        return Seconds.parse(op.options().word(name, defaults.word(name, "")));
    }

    /** What its service is to do when a check fails. */
    public Recovery recovery() {
        return recovery;
    }

    /** Whether it is checked at all. */
    public boolean hasCheck() {
        return vm || !monitors.isEmpty();
    }

    /** Whether a failed stop must not get the node fenced. */
    public boolean waitsAfterFailedStop() {
        return waitsAfterFailedStop;
    }

    /** The shortest time between two checks, in seconds. */
    public OptionalLong shortestInterval() {
        return monitors.values().stream().mapToLong(this::interval).min();
    }

    private long interval(List<Operation> ops) {
        return ops.stream().mapToLong(op -> seconds(op, "interval").orElseThrow()).min().orElseThrow();
    }

    /** Adds the {@code action} elements to the resource's. */
    void addTo(Tag element) {
        timeouts.forEach((name, seconds) -> element.add(new Tag("action").set("name", name)
                .set("timeout", seconds + "s")));
        if (ClusterFileSystem.isOne(resource)) {
            addByDepth(element);
            return;
        }
        String name = KernelLocks.isDaemon(resource) || resource.agent().standard().equals("ocf") && !vm ? "monitor"
                : "status";
        if (!monitors.containsKey(0) && (vm || resource.isPromotable())) {
            notes.approximated(resource.origin(), "it gets the agent's usual check, which roles and migration rely on");
        } else if (!monitors.containsKey(0)) {
            // Pacemaker runs no check that is not asked for, and some agents would fail one.
            element.add(new Tag("action").set("name", name).set("interval", 0));
        }
        monitors.forEach((depth, ops) -> element.add(check(name, depth, ops)));
    }

    /** An action without a depth would apply to all of the agent's checks, of which the deepest writes a file. */
    private void addByDepth(Tag element) {
        monitors.forEach((depth, ops) -> element.add(check("status", depth, ops).set("depth", depth)));
        ClusterFileSystem.DEPTHS.stream().filter(depth -> !monitors.containsKey(depth)).forEach(depth ->
                element.add(new Tag("action").set("name", "status").set("interval", 0).set("depth", depth)));
    }

    private Tag check(String name, int depth, List<Operation> ops) {
        var tag = new Tag("action").set("name", name);
        OptionalLong timeout = ops.stream().flatMapToLong(op -> seconds(op, "timeout").stream())
                .filter(seconds -> seconds > 0).max();
        if (depth > 0) {
            tag.set("depth", depth);
        }
        tag.set("interval", interval(ops) + "s");
        if (depth > 0 || timeout.isPresent()) {
            tag.set("timeout", timeout.orElse(USUAL_TIMEOUT) + "s");
        }
        ops.stream().skip(1).forEach(op -> notes.approximated(op.origin(), "merged with " + ops.getFirst().origin().id()
                + ", because all roles share one check"));
        return tag;
    }
}
