package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** The delays that keep two nodes from fencing each other at once, as the {@code race_delay} of fenced. */
record HeadStart(Cib cib, List<Node> nodes, FenceDevices devices, Fencing fencing, Notes notes) {
    private static final String PRIORITY = "priority-fencing-delay";

    /** Sets {@code race_delay} of a pair with {@code two_node}, unless its delays gave neither node a lead. */
    void addTo(Tag daemon) {
        // Pacemaker adds the delay by priority to that of the device.
        long seconds = prioritySeconds() + longestLead(FenceDevice::pacemakersDelay);
        if (seconds == 0) {
            ignore("it gives neither node a head start, so fenced chooses one");
            return;
        }
        // An agent's own delay may hold back the node that goes first here, and must not use up its head start.
        long agents = longestLead((device, _) -> device.agentsDelay());
        var sources = new ArrayList<String>();
        devices.enabled().stream().filter(device -> !device.delays().isEmpty())
                .forEach(device -> sources.add(String.join(" and ", device.delays()) + " of " + device.name()));
        if (prioritySeconds() > 0) {
            sources.add(PRIORITY);
        }
        Notes own = notes.about(HeadStart.class);
        own.approximated(cib.property("race_delay"), "the node with more services goes first in a fence race, by "
                + seconds + " s. That is the longest head start that a node could get from "
                + String.join(", ", sources)
                + (agents == 0 ? "" : ". " + agents + " s more make up for the agents' own delay, which stays")
                + ". If a device needs longer to cut the power, both nodes can go off; without race_delay, fenced"
                + " chooses a safe time");
        own.explain(daemon.set("race_delay", Math.min(seconds + agents, Integer.MAX_VALUE)));
    }

    /** Reports the delays of a cluster in which no two nodes race. */
    void reportUnused() {
        ignore((nodes.size() > 2 ? "with three or more nodes" : "without two_node")
                + " a delay has no use, because only the side with quorum fences");
    }

    private void ignore(String why) {
        devices.enabled().stream().filter(device -> !device.delays().isEmpty()).forEach(device -> notes
                .about(device.resource()).ignored(device.resource().origin(),
                        String.join(" and ", device.delays()) + ": " + why));
        if (prioritySeconds() > 0) {
            notes.about(Fencing.SUBJECT).ignored(cib.property(PRIORITY), why);
        }
    }

    private long prioritySeconds() {
        return Seconds.parse(cib.properties().get(PRIORITY, text -> Seconds.parse(text).isPresent()).orElse(""))
                .orElse(0);
    }

    private long longestLead(BiFunction<FenceDevice, Node, FenceDelay> delay) {
        return before(nodes.getFirst(), delay).longestLead(before(nodes.getLast(), delay));
    }

    private FenceDelay before(Node target, BiFunction<FenceDevice, Node, FenceDelay> delay) {
        return fencing.switchingMethods(target).stream()
                .map(method -> method.stream().map(device -> delay.apply(device, target))
                        .reduce(FenceDelay.NONE, FenceDelay::plus))
                .reduce(FenceDelay::or).orElse(FenceDelay.NONE);
    }
}
