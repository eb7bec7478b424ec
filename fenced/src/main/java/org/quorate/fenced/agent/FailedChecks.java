package org.quorate.fenced.agent;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.protocol.fence.FenceReply.FailedCheck;

/** The fence devices that failed their latest test. Any thread may use it. */
final class FailedChecks {
    private final SortedMap<String, List<Failure>> byNode = new TreeMap<>();

    /** One failed test, with the settings by which the device was asked. */
    record Failure(FailedCheck check, FenceDevice plug, OffVerdict verdict) {}

    /** Takes a test's answers. Unless they are those of all of the node's devices, the failures of the others stay. */
    synchronized void keep(NodeConfig node, List<Answer> answers, boolean complete, Presence presence) {
        var before = byNode.getOrDefault(node.name(), List.of());
        long now = System.currentTimeMillis();
        var others = before.stream().filter(old -> !complete
                && answers.stream().noneMatch(answer -> answer.device().name().equals(old.check().device())));
        var found = answers.stream().flatMap(answer -> {
            var verdict = OffVerdict.of(answer, answers, node, presence);
            String device = answer.device().name();
            long since = before.stream().map(Failure::check).filter(old -> old.device().equals(device))
                    .mapToLong(FailedCheck::sinceMillis).min().orElse(now);
            var check = new FailedCheck(node.name(), device, answer.isKnown(), answer.why(), since);
            return Stream.of(new Failure(check, answer.device(), verdict))
                    .filter(_ -> answer.state() == State.UNKNOWN || verdict.isFault());
        });
        byNode.put(node.name(), Stream.concat(others, found).distinct().toList());
    }

    /** All failures, by node. */
    synchronized List<FailedCheck> all() {
        return byNode.values().stream().flatMap(List::stream).map(Failure::check).distinct().toList();
    }

    /** The failures that unfencing would end. */
    synchronized List<Failure> notUnfenced() {
        return byNode.values().stream().flatMap(List::stream)
                .filter(failure -> failure.verdict() == OffVerdict.NOT_UNFENCED).toList();
    }

    /** Forgets that these nodes were not unfenced. */
    synchronized void excuse(Predicate<String> nodes) {
        byNode.replaceAll((node, failures) -> failures.stream()
                .filter(failure -> failure.verdict() != OffVerdict.NOT_UNFENCED || !nodes.test(node)).toList());
    }

    /** Forgets all other nodes. */
    synchronized void retain(Collection<String> nodes) {
        byNode.keySet().retainAll(nodes);
    }
}
