package org.quorate.rgmanager.core.change;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.api.rgmanager.ServiceChange;
import org.quorate.api.rgmanager.ServiceChange.Kind;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.config.placement.CheckConfig;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.time.Moment;

/** Adds to a preview what the rules of the next configuration would do where the services are now. */
public final class RulePreview {
    private RulePreview() {}

    /** The changes, with the services that a rule moves, stops or keeps from starting. */
    public static List<ServiceChange> of(List<ServiceChange> changes, ClusterState cluster, ServiceConfiguration next) {
        var assumed = new Assumed(cluster, next);
        return changes.stream().map(change -> next.has(change.service()) && next.relations().concern(change.service())
                && !cluster.record(change.service()).frozen() ? judge(change, assumed) : change).toList();
    }

    private static ServiceChange judge(ServiceChange change, Assumed cluster) {
        var service = change.service();
        var barred = PlacementRules.written(cluster).againstStaying(service);
        var places = cluster.online().stream().filter(n -> cluster.score(service, n, cluster.online()) != Score.ILLEGAL)
                .map(cluster::nameOf).toList();
        if (barred.isPresent()) {
            return with(change, places.isEmpty() ? Kind.STOPPED : Kind.RESTARTED,
                    barred.get() + (places.isEmpty() ? "" : ", so it moves to " + String.join(" or ", places)));
        }
        if (change.kind() == Kind.ADDED && places.isEmpty()) {
            return with(change, change.kind(), "no member can take it now: " + cluster.online().stream()
                    .map(n -> cluster.scoreWhy(service, n, cluster.online())).collect(Collectors.joining("; ")));
        }
        var untried = cluster.configuration().relations().required(service).stream().filter(cluster::isNewCheck)
                .toList();
        return untried.isEmpty() || change.owner() == 0 ? change : with(change, change.kind(), "it moves if "
                + String.join(" or ", untried) + " fails on " + cluster.nameOf(change.owner())
                + " and passes elsewhere");
    }

    private static ServiceChange with(ServiceChange change, Kind kind, String why) {
        return new ServiceChange(change.service(), kind, change.owner(), why, change.resources());
    }

    /** The cluster as it is, under another configuration. A check that has not run yet is taken to pass. */
    private record Assumed(ClusterState real, ServiceConfiguration configuration) implements ClusterState {
        boolean isNewCheck(String name) {
            return configuration.relations().isCheck(name) && !real.configuration().relations().isCheck(name);
        }

        @Override
        public Optional<String> attribute(int node, String name) {
            return configuration.relations().checks().stream().map(CheckConfig::name).filter(this::isNewCheck)
                    .map(AttributeNames::check).anyMatch(name::equals) ? Optional.of("1") : real.attribute(node, name);
        }

        @Override
        public boolean isMaintained(int node) {
            return configuration.maintained().contains(node);
        }

        @Override
        public Optional<String> order(String name) {
            return real.order(name);
        }

        @Override
        public int self() {
            return real.self();
        }

        @Override
        public List<Integer> online() {
            return real.online();
        }

        @Override
        public Presence presence(int node) {
            return real.presence(node);
        }

        @Override
        public boolean quorate() {
            return real.quorate();
        }

        @Override
        public boolean locked() {
            return real.locked();
        }

        @Override
        public boolean ending() {
            return real.ending();
        }

        @Override
        public ServiceRecord record(ServiceName service) {
            return real.record(service);
        }

        @Override
        public Moment now() {
            return real.now();
        }

        @Override
        public long wallSeconds() {
            return real.wallSeconds();
        }
    }
}
