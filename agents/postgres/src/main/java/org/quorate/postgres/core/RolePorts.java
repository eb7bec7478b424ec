package org.quorate.postgres.core;

import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.LoginReport;

/**
 * The rules for {@code role_port}. Each instance publishes its own port, since a change of cluster.conf reaches one
 * instance at a time. One that publishes none is not asked.
 */
public record RolePorts(ClusterView view) {
    /** The stamp of a report. It changes with the server's, so that the others ask again after a reload. */
    public static String stamp(int port, String serverStamp) {
        return port + ":" + serverStamp;
    }

    /** The report that a node has published. Its entry for itself says why it cannot listen. */
    public LoginReport reportOf(String node) {
        return LoginReport.parse(view.value(node, Attribute.PORT));
    }

    /** The port on which a node's instance should answer. */
    public Optional<Integer> portOf(String node) {
        return portIn(reportOf(node));
    }

    private static Optional<Integer> portIn(LoginReport report) {
        return Optional.of(report.stamp().split(":", 2)[0]).filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf);
    }

    /**
     * The trouble of this node's port. It stands against a switchover only while the primary's port answers: a firewall
     * that admits just the load balancers makes no node worse than another.
     */
    Optional<Trouble> trouble(LoginReport own, boolean primary) {
        var grade = primary || isSilent(view.record().primary()) ? Trouble.Grade.ATTENTION : Trouble.Grade.SWITCHOVER;
        return portIn(own).flatMap(port -> Optional.ofNullable(own.refusals().get(view.self()))
                .map(why -> "cannot listen on role_port " + port + " (" + why + "); end the program that has it, or"
                        + " choose another port")
                .or(() -> silence(view.self(), port))).map(text -> new Trouble(grade, text));
    }

    private Optional<String> silence(String node, int port) {
        return view.online().stream().filter(other -> !other.equals(node) && reportOf(other).refusals()
                .containsKey(node)).findFirst().map(other -> "role_port does not answer " + other + " ("
                        + reportOf(other).refusals().get(node) + "); open " + port + "/tcp in the firewall");
    }

    private boolean isSilent(String node) {
        return view.online().stream().anyMatch(other -> reportOf(other).refusals().containsKey(node));
    }
}
