package org.quorate.tools.admin.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.TreeMap;
import org.quorate.config.AcceptedWarning;
import org.quorate.event.ClusterEvent;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.Survey;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;

/** A cluster of n1, n2 and n3 as n1 sees it, judged by the real rules. It is healthy until a test changes it. */
final class Scene {
    static final long NOW_MS = Instant.parse("2030-01-01T13:40:00Z").toEpochMilli();

    private final Map<String, ClusterStatus.Node> nodes = new TreeMap<>();
    private final List<ClusterStatus.Service> services = new ArrayList<>();
    private final List<ClusterStatus.Instance> instances = new ArrayList<>();
    private final List<HealthProblem> findings = new ArrayList<>();
    private final List<ServiceFacts.Wait> waits = new ArrayList<>();
    private final List<AcceptedWarning> accepted = new ArrayList<>();
    private final List<HistoryEvent> events = new ArrayList<>();
    private final Map<String, String> causes = new TreeMap<>();
    private Optional<ClusterStatus.Quorum> quorum = Optional.empty();
    private Optional<ResourceRows> resources = Optional.empty();
    private boolean all;

    Scene() {
        List.of("n1", "n2", "n3").forEach(name -> node(name, "member"));
    }

    Scene node(String name, String state) {
        return node(name, state, 1);
    }

    private Scene node(String name, String state, int votes) {
        nodes.put(name, new ClusterStatus.Node(name, 1, votes, state, state.equals("member"), false, 7, 0, 0,
                List.of()));
        return this;
    }

    /** Nodes with these votes, of which as many are members as the quorum has votes. */
    void votes(String each, ClusterStatus.Quorum counted) {
        nodes.clear();
        for (String votes : each.split(" ")) {
            node("n" + (nodes.size() + 1), nodes.size() < counted.votes() ? "member" : "offline",
                    Integer.parseInt(votes));
        }
        quorum = Optional.of(counted);
    }

    Scene service(String name, String state, String owner) {
        services.add(new ClusterStatus.Service("service:" + name, state, owner, "n1", 0, 0, false, false));
        return this;
    }

    Scene instance(ClusterStatus.Instance one) {
        instances.add(one);
        return this;
    }

    Scene finding(HealthProblem one) {
        findings.add(one);
        return this;
    }

    Scene waiting(String service, ServiceFacts.Reason reason) {
        waits.add(new ServiceFacts.Wait("service:" + service, reason, ""));
        return this;
    }

    Scene cause(String subject, String cause) {
        causes.put(subject, cause);
        return this;
    }

    Scene accepted(AcceptedWarning one) {
        accepted.add(one);
        return this;
    }

    /** An event that n1 has recorded so many seconds after 13:36. */
    Scene at(double seconds, ClusterEvent event) {
        return at(seconds, "n1", event);
    }

    Scene at(double seconds, String node, ClusterEvent event) {
        events.add(new HistoryEvent(NOW_MS - 240_000 + Math.round(seconds * 1000), List.of(node), event));
        return this;
    }

    void resources(Optional<ResourceRows> rows) {
        resources = rows;
    }

    Scene all() {
        all = true;
        return this;
    }

    Snapshot snapshot() {
        int members = (int) nodes.values().stream().filter(ClusterStatus.Node::member).count();
        var counted = quorum.orElse(new ClusterStatus.Quorum(1, members >= 2, members, 2, 3, -1));
        var status = new ClusterStatus("shop", "n1", 7, counted, List.copyOf(nodes.values()), counted.quorate(), false,
                services, instances,
                new Evidence(List.of(), causes, findings, waits, accepted, 0, List.of(), List.of(), List.of()));
        return new Snapshot(new HealthReport(status, Health.of(Survey.local(status)), NOW_MS), Optional.empty(), all,
                resources, false).orWith(History.of(events, List.of()).latestFault().map(LatestFault::of));
    }

    /** On a terminal of 80 columns. */
    String text() {
        return text(new Display(80, false));
    }

    String text(Display display) {
        return text(snapshot(), display);
    }

    static String text(Snapshot snapshot, Display display) {
        return new StatusScreen(snapshot, display, new ClockText(() -> TimeZone.getTimeZone("UTC"))).text();
    }
}
