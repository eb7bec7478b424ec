package org.quorate.tools.admin.check;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.config.xml.ClusterFile;
import org.quorate.health.HealthProblem;
import org.quorate.health.Severity;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.system.Paths;
import org.quorate.tools.ccs.Login;
import org.quorate.tools.service.Seconds;
import org.quorate.wire.RefusedException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate accept}: writes a known warning into cluster.conf, so that it leaves the verdict alone for a time. */
@Command(name = "accept", description = "Accept a warning of quorate check, with a reason and an end.")
public final class AcceptCommand implements Callable<Integer> {
    private static final Duration LONGEST = Duration.ofDays(366);
    private static final Duration DAEMON_LIMIT = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "KIND",
            description = "The kind of the warning. Without it, the present warnings are listed.")
    private String kind;

    @Parameters(index = "1..*", paramLabel = "NAME", description = "Only warnings about this node, service or device.")
    private List<String> names = List.of();

    @Option(names = "--for", paramLabel = "TIME", description = "How long, such as 30m, 12h or 7d; at most 366d.")
    private String time;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; any local user can read it.")
    private String reason;

    @Option(names = "--withdraw", description = "End the acceptance now.")
    private boolean withdraw;

    /** For picocli. */
    public AcceptCommand() {}

    @Override
    public Integer call() throws IOException {
        var out = spec.commandLine().getOut();
        var paths = Paths.ofSystem();
        long nowMs = System.currentTimeMillis();
        if (kind == null && (withdraw || time != null || reason != null)) {
            throw wrong("name the kind of the warning; quorate accept alone lists them");
        } else if (kind == null) {
            warnings(paths, nowMs).forEach(one -> out.println(one.kind() + " " + String.join(" ", one.names()) + ": "
                    + one.title() + (one.accepted() ? " (accepted)" : "")));
        } else if (withdraw) {
            if (time != null || reason != null) {
                throw wrong("--withdraw takes neither --for nor --reason");
            }
            update(paths, active -> new Acceptances(active, nowMs).without(kind, names));
            out.println("Withdrawn.");
        } else {
            var until = Instant.ofEpochSecond(nowMs / 1000).plus(lasting());
            var meant = meant(paths, nowMs);
            update(paths, active -> new Acceptances(active, nowMs).with(meant, until, reason.strip()));
            meant.forEach(one -> out.println("Accepted until " + until + ": " + one.title()));
        }
        out.flush();
        return 0;
    }

    private Duration lasting() {
        if (time == null || reason == null || reason.isBlank() || reason.chars().anyMatch(Character::isISOControl)) {
            throw wrong("give an end with --for, and a reason of one line with --reason");
        }
        // A bare number would mean seconds, where days are more likely to be meant.
        return Seconds.of(time).filter(_ -> Character.isLetter(time.charAt(time.length() - 1)))
                .filter(lasting -> lasting.isPositive() && lasting.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> wrong("--for takes a time such as 30m, 12h or 7d, and at most 366d"));
    }

    private List<HealthProblem> meant(Paths paths, long nowMs) throws IOException {
        var meant = warnings(paths, nowMs).stream()
                .filter(one -> one.kind().equals(kind) && Acceptances.hasAll(String.join(" ", one.names()), names))
                .toList();
        if (meant.isEmpty()) {
            throw new IOException("there is no such warning now, and other problems cannot be accepted; quorate accept"
                    + " alone lists the warnings");
        }
        return meant;
    }

    private static List<HealthProblem> warnings(Paths paths, long nowMs) throws IOException {
        var report = HealthReport.of(paths, DAEMON_LIMIT, nowMs);
        if (!report.status().quorum().quorate()) {
            throw new IOException("this node is not a member of a quorate cluster; run it on one that is");
        }
        return report.health().problems().stream().filter(one -> one.weight() == Severity.WARNING || one.accepted())
                .toList();
    }

    private interface Edit {
        byte[] of(byte[] active) throws IOException;
    }

    /** An update replaces the file on every member, and with it an edit that somebody has not activated yet. */
    private static void update(Paths paths, Edit edit) throws IOException {
        var socket = paths.socket("ccsd");
        if (!Files.notExists(socket) && !Files.isWritable(socket)) {
            throw new IOException("only root may change cluster.conf; run it as root");
        }
        try (var client = CcsClient.connect(paths, "quorate")) {
            byte[] active = client.document().document();
            if (!Arrays.equals(active, ClusterFile.bytes(paths.clusterConf()))) {
                throw new IOException("cluster.conf on this node is not the active one; activate or undo its changes");
            }
            client.update(new CcsRequest.Update(edit.of(active), Login.ofCaller(), "quorate accept", false));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private CommandLine.ParameterException wrong(String what) {
        return new CommandLine.ParameterException(spec.commandLine(), what);
    }
}
