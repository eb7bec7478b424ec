package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.Rivals;
import org.quorate.wording.Phrase;

/** Whether a node may become the primary of a service, by its instance and by what the agents say of it. */
public record Promotion(ClusterState cluster, ServiceName service) {
    private static final long INFINITY = 1_000_000;
    private static final Pattern SCORE = Pattern.compile("([+-]?)(?:([0-9]{1,18})|INFINITY)");

    /** Whether the value of an attribute is a score. */
    public static boolean isScore(String value) {
        return SCORE.matcher(value.strip()).matches();
    }

    /** Why a node is no candidate; to be read behind its name. */
    public Optional<String> against(int node) {
        var instance = cluster.expected(ReplicatedServices.instance(service, node));
        if (!instance.is(STARTED)) {
            return Optional.of("its instance is " + instance.state().text());
        }
        return fault(instance.name(), node).map(why -> "its instance has failed: " + why)
                .or(() -> cluster.attribute(node, AttributeNames.ban(service)).map(_ -> "its instance is banned"))
                .or(() -> againstByScore(node)).or(this::againstAll).or(() -> overruled(node));
    }

    /** Why no node at all is a candidate. */
    public Optional<String> againstAll() {
        return cluster.configuration().nodes().keySet().stream()
                .filter(node -> cluster.attribute(node, AttributeNames.usurper(service)).isPresent()).findFirst()
                .map(node -> "the instance on " + cluster.nameOf(node) + " is promoted, and not stopped yet")
                .or(() -> resources().isEmpty() ? Optional.empty() : rivalry().or(this::missingData)
                        .or(() -> Optional.of("the forced start is not on the nodes' disks yet")
                                .filter(_ -> cluster.isStoringForcedStart())));
    }

    /** The choice that an administrator has to make, if nodes have gone on with the service's data separately. */
    public Optional<String> rivalry() {
        var sides = cluster.rivalSides();
        return sides.isEmpty() || resources().isEmpty() ? Optional.empty() : Optional.of(
                "the nodes have gone on separately, " + sides.stream().map(this::describe)
                        .collect(Collectors.joining(" and ")) + "; choose the node whose data is to stay, and run "
                        + Phrase.START_WITH_OLD_DATA.mark(service, "NODE"));
    }

    /** Since when a node has gone on apart from its rivals; to be read behind its name. */
    public Optional<String> separation(int node) {
        return cluster.rivalSides().stream().filter(side -> side.nodes().contains(node) && !resources().isEmpty())
                .findFirst().map(side -> "has gone on separately" + since(side));
    }

    private String describe(Rivals.Side side) {
        return side.nodes().stream().map(cluster::nameOf).collect(Collectors.joining(" with ")) + since(side);
    }

    private static String since(Rivals.Side side) {
        return side.since() == 0 ? "" : " since a " + (side.forced() ? "forced " : "") + "start at "
                + Instant.ofEpochSecond(side.since());
    }

    /** Whether a forced start has given up a node's data, and its instance has not followed a primary since. */
    public boolean isOverruled(int node) {
        return cluster.attribute(node, AttributeNames.overruled(service)).isPresent() && !resources().isEmpty();
    }

    private Optional<String> overruled(int node) {
        return !isOverruled(node) ? Optional.empty() : Optional.of("a forced start has given up its data, and it has"
                + " not followed a primary since; to accept that data, run "
                + Phrase.START_WITH_OLD_DATA.mark(service, cluster.nameOf(node)));
    }

    /** Whether each agent has given a node a score of 0 or more. */
    public boolean isFitByScore(int node) {
        return againstByScore(node).isEmpty();
    }

    private Optional<String> missingData() {
        var missed = cluster.missedAtColdStart();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        var absent = missed.stream().filter(node -> !cluster.isOnline(node)).toList();
        String force = "run " + Phrase.START_WITH_OLD_DATA.mark(service, "NODE");
        String names = (absent.isEmpty() ? missed : absent).stream().map(cluster::nameOf)
                .collect(Collectors.joining(" or "));
        return Optional.of(absent.isEmpty()
                ? names + " may have newer data, but has no stored attributes; choose a node and " + force
                : names + " may have newer data; wait until its rgmanager has joined, or " + force);
    }

    /** Why a unit has failed on a node, if it has. */
    public Optional<String> fault(ServiceName unit, int node) {
        return cluster.attribute(node, AttributeNames.fault(unit));
    }

    /** The negative score with which an agent rules a node out, in words and with its note. */
    public Optional<String> ruledOut(int node) {
        return resources().stream().filter(resource -> scoreOf(resource, node).filter(score -> score < 0).isPresent())
                .findFirst().map(resource -> "the agent of " + resource + " has given it the score "
                        + cluster.attribute(node, AttributeNames.score(resource)).orElseThrow()
                        + cluster.attribute(node, AttributeNames.note(resource)).map(note -> " (" + note + ")")
                                .orElse(""));
    }

    /** Why a node is no candidate by its scores: one is negative, or missing. */
    Optional<String> againstByScore(int node) {
        return ruledOut(node).or(() -> resources().stream().filter(resource -> scoreOf(resource, node).isEmpty())
                .findFirst().map(resource -> "the agent of " + resource + " has given it no score"));
    }

    /** The sum of a node's scores; empty if it has none. */
    public Optional<Long> score(int node) {
        return resources().stream().flatMap(resource -> scoreOf(resource, node).stream()).reduce(Long::sum);
    }

    private Optional<Long> scoreOf(String resource, int node) {
        return cluster.attribute(node, AttributeNames.score(resource)).map(text -> SCORE.matcher(text.strip()))
                .filter(Matcher::matches).map(score -> (score.group(1).equals("-") ? -1 : 1)
                        * (score.group(2) == null ? INFINITY : Math.min(INFINITY, Long.parseLong(score.group(2)))));
    }

    private List<String> resources() {
        return cluster.configuration().replicated().promoted(service);
    }
}
