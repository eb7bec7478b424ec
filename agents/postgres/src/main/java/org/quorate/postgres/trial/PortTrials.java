package org.quorate.postgres.trial;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.postgres.core.RolePorts;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.LoginReport;

/** Asks the {@code role_port} of each instance, as a load balancer does. */
public final class PortTrials {
    /** With the second attempt and the checks between, a silent port is reported within about a minute. */
    private static final Duration INTERVAL = Duration.ofSeconds(40);
    private static final int LIMIT_MS = 3000;
    private static final String REQUEST = "OPTIONS /health HTTP/1.0\r\n\r\n";

    private final int ownPort;
    /** By node, this one included. It has only those that had published a port at the last check. */
    private final SortedMap<String, LoginTrial> trials = new TreeMap<>();
    /** That of the local server at the last check. */
    private String stamp = "";

    /** For an instance with this port; 0 for none. */
    public PortTrials(int ownPort) {
        this.ownPort = ownPort;
    }

    /** Begins the attempts that are due. */
    public void tend(ClusterView view, String serverStamp) {
        stamp = serverStamp;
        var ports = new RolePorts(view);
        trials.keySet().removeIf(node -> ports.portOf(node).isEmpty());
        view.online().forEach(node -> ports.portOf(node).ifPresent(port ->
                trials.computeIfAbsent(node, _ -> new LoginTrial(INTERVAL))
                        .tend(ports.reportOf(node).stamp(), () -> ask(node, port))));
    }

    private static void ask(String node, int port) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(node, port), LIMIT_MS);
            socket.setSoTimeout(LIMIT_MS);
            socket.getOutputStream().write(REQUEST.getBytes(US_ASCII));
            String start = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
            if (!start.matches("HTTP/1\\.[01] (200|503)")) {
                throw new IOException(start.isEmpty() ? "Connection closed" : "Another program answers");
            }
        }
    }

    /** Whether the port of a node is silent. */
    public boolean fails(String node) {
        return Optional.ofNullable(trials.get(node)).flatMap(LoginTrial::failure).isPresent();
    }

    /** The results for the other nodes. {@code ownFault} says why this one cannot listen, or is empty. */
    public LoginReport report(String self, String ownFault) {
        var silences = new TreeMap<String, String>();
        trials.forEach((node, trial) -> trial.failure().ifPresent(why -> silences.put(node, why)));
        silences.compute(self, (_, _) -> ownFault.isEmpty() ? null : ownFault);
        return ownPort == 0 ? LoginReport.NONE : new LoginReport(RolePorts.stamp(ownPort, stamp), silences);
    }
}
