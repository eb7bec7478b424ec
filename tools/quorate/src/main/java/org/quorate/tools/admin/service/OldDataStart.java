package org.quorate.tools.admin.service;

import java.util.List;
import java.util.Optional;
import org.quorate.cli.ShortList;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Objection.Key;

/**
 * The preview of a start that does not wait for the nodes that may have newer data.
 *
 * @param service    as an administrator types it
 * @param isPostgres whether its agent has a command of its own for a copy that it rules out
 * @param others     the other services that have replicas, since the order holds for all
 */
record OldDataStart(String service, boolean isPostgres, List<ClusterStatus.Instance> copies, List<String> others) {
    /** The predicted effect with the copies to choose from, and with what is lost. */
    Effect effect(Effect predicted, Optional<String> node) {
        var all = new Effect(copies.stream().map(OldDataStart::describe).toList(), List.of(), List.of());
        return all.and(isRuledOut() ? refusal(node.orElse("NODE")) : predicted)
                .risking(Key.DATA_LOSS, "the data that only another node has would be lost, also when it returns"
                        + (others.isEmpty() ? "" : "; that also holds for " + ShortList.ofServices(others)));
    }

    private static String describe(ClusterStatus.Instance copy) {
        String age = copy.primary() ? "; it takes writes now" : copy.runs() || copy.is(InstanceState.FAILED) ? ""
                : "; it may have later writes";
        return "The copy on " + copy.node() + ": " + (copy.note().isEmpty() ? copy.state() : copy.note()) + age + ".";
    }

    /** The order would overrule the absent nodes, and promote nobody. */
    private boolean isRuledOut() {
        var running = copies.stream().filter(ClusterStatus.Instance::runs).toList();
        return isPostgres && !running.isEmpty() && running.stream().allMatch(one -> one.score().startsWith("-"));
    }

    private Effect refusal(String node) {
        return new Effect(List.of("no running copy is fit to be promoted, even by its own record; 'quorate postgres"
                + " promote " + service + " " + node + "' makes one the primary all the same"), List.of(), List.of(),
                true);
    }
}
