package org.quorate.tools.admin.fence;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.ccs.Login;
import org.quorate.tools.cman.TakeoverWait;
import org.quorate.tools.fence.FileSystemRisk;
import org.quorate.tools.fence.RunningVictim;
import org.quorate.wire.RefusedException;

/**
 * An administrator's word that a failed node is off.
 *
 * @param patience      how long to wait for the fence agents, which have the first try
 * @param evenIfRunning whether it also counts if the node's cmand still answers
 */
record Confirmation(ActiveConfig active, String node, Duration patience, boolean evenIfRunning) {
    PlannedChange plan() throws IOException {
        active.node(node);
        var status = active.status();
        if (status.has(node)) {
            throw new WrongInput(node + " is a member, so it is not off; 'quorate node fence' cuts it off");
        }
        boolean paused = status.isHandsOff(node);
        String pause = paused ? " It is paused, so its services wait for 'quorate resume " + node + "'." : "";
        if (status.nodes().stream().noneMatch(one -> one.name().equals(node) && one.lost())) {
            active.quorateStatus();
            return PlannedChange.none(node + " does not have to be fenced." + pause);
        }
        var others = otherVictimsOfTakeover();
        String more = others.isEmpty() ? ""
                : " The services still wait for the fencing of " + String.join(", ", others) + ".";
        var released = status.services().stream()
                .filter(one -> one.owner().equals(node) && !one.frozen() && others.isEmpty())
                .map(one -> new Effect.Service(one.name(), false, false,
                        List.of(one.name() + " may then start on another node."))).toList();
        var risks = Stream.concat(
                Stream.of("only you can make sure that " + node + " is off, and data can be corrupted if it runs"),
                FileSystemRisk.of(active.paths(), Optional.of(active.config()), node).stream()).toList();
        String counts = node + " will count as fenced" + (evenIfRunning ? "." : ", unless its cmand still answers.");
        return new PlannedChange(new Effect(List.of(counts + pause + more), released,
                Key.CONFIRMATION.each(risks)), true, status.servicesKnown() && others.isEmpty(), this::give);
    }

    /** A takeover starts nothing before all its victims are off, so the cluster cannot settle while these are left. */
    private List<String> otherVictimsOfTakeover() throws IOException {
        try (var cman = CmanClient.connect(active.paths(), ActiveConfig.PROGRAM)) {
            var epoch = cman.status().present();
            return TakeoverWait.unfenced(epoch).stream()
                    .filter(victim -> epoch.takeover().underWay() && !victim.equals(node)).toList();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /** On one connection, by which fenced knows the failure that the word was given for. */
    private void give(PrintWriter progress) throws IOException {
        var deadline = Clock.MONOTONIC.now().plus(patience);
        try (var fenced = connect()) {
            while (true) {
                try {
                    if (evenIfRunning) {
                        new RunningVictim(active.paths(), ActiveConfig.PROGRAM, node).overrule();
                    }
                    fenced.acknowledge(node, Login.ofCaller());
                    return;
                } catch (RefusedException refused) {
                    if (!refused.refused().code().equals("not-tried") || !Clock.MONOTONIC.now().isBefore(deadline)) {
                        throw new IOException(refused.getMessage(), refused);
                    }
                    progress.println("Waiting: " + refused.getMessage());
                }
            }
        }
    }

    private FenceClient connect() throws IOException {
        try {
            return FenceClient.at(active.paths().socket("fenced"), ActiveConfig.PROGRAM);
        } catch (IOException missing) {
            throw new IOException("fenced does not answer on this node; use another member", missing);
        }
    }
}
