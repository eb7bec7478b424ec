package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Rule;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.resource.Check;

/**
 * Converts a rule on a changing node attribute to {@code require}. The rule is tried with the values that the attribute
 * can take, so it does not matter how it is written.
 */
final class Requirements {
    private final Cib cib;
    private final List<Node> nodes;
    private final Checks checks;

    Requirements(Cib cib, List<Node> nodes, Checks checks) {
        this.cib = cib;
        this.nodes = nodes;
        this.checks = checks;
    }

    /** False if the rule is of another kind. */
    boolean add(Constraint.Location location, Member member, Service service, String attribute) {
        Optional<Check> check = checks.setting(attribute);
        Optional<String> required = check.isPresent() ? ofCheck(location, member, check.get())
                : ofAgent(location, member, attribute);
        if (required.isEmpty() || location.role() == Role.UNPROMOTED) {
            return false;
        }
        service.require.add(required.get());
        boolean wholeClone = service.hasPrimary && member.replicated && location.role() != Role.PROMOTED;
        member.notes.approximated(location.origin(), "it becomes require=\"" + required.get() + "\""
                + (wholeClone ? " for the primary only" : "") + "; if no node passes, a running service stays");
        return true;
    }

    private Optional<String> ofCheck(Constraint.Location location, Member member, Check check) {
        List<Integer> scores = new ArrayList<>();
        for (int working = 0; working <= check.targets().size(); working++) {
            score(location.rule(), check.attribute(), Optional.of(Long.toString((long) working * check.multiplier())))
                    .ifPresent(scores::add);
        }
        boolean rises = scores.size() > check.targets().size() && scores.getLast() > scores.getFirst()
                && IntStream.range(1, scores.size()).allMatch(i -> scores.get(i) >= scores.get(i - 1));
        if (!rises) {
            return Optional.empty();
        }
        if (scores.getFirst() >= 0) {
            member.notes.approximated(location.origin(), "the preference becomes a must: the service does not start"
                    + " on a node that fails the check");
        }
        return Optional.of(checks.name(check, scores.lastIndexOf(scores.getFirst()) + 1));
    }

    /** For {@code require}, an agent's attribute passes unless it is absent, 0 or false. */
    private Optional<String> ofAgent(Constraint.Location location, Member member, String attribute) {
        Rule rule = location.rule();
        if (!attribute.matches("[\\w.-]+") || !bans(rule, attribute, Optional.empty())
                || !allows(rule, attribute, "1") && !allows(rule, attribute, "true")) {
            return Optional.empty();
        }
        member.notes.approximated(location.origin(), "an agent must set " + attribute + ", and any value passes except"
                + " 0 and false");
        member.needsAttribute = true;
        return Optional.of(attribute);
    }

    private boolean bans(Rule rule, String attribute, Optional<String> value) {
        return score(rule, attribute, value).equals(OptionalInt.of(-Score.INFINITY));
    }

    private boolean allows(Rule rule, String attribute, String value) {
        return score(rule, attribute, Optional.of(value)).orElse(-1) >= 0;
    }

    /** The score for this value; empty if that depends on the node too. */
    private OptionalInt score(Rule rule, String attribute, Optional<String> value) {
        int[] scores = nodes.stream().mapToInt(node -> rule.score(name -> name.equals(attribute) ? value
                : node.attribute(name, cib.properties())).orElse(0)).distinct().toArray();
        return scores.length == 1 ? OptionalInt.of(scores[0]) : OptionalInt.empty();
    }
}
