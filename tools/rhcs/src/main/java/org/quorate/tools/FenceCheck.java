package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.system.LogAccess;
import org.quorate.system.Paths;
import org.quorate.system.PrivateLock;
import org.quorate.system.SystemLog;
import org.quorate.tools.cli.Program;
import org.quorate.tools.fence.CheckReport;
import org.quorate.tools.fence.Cman;
import org.quorate.tools.fence.LocalAgents;
import org.quorate.wire.RefusedException;

/** {@code fence_check}: asks all fence devices for the state of their nodes, which changes nothing. fence_check(8). */
public final class FenceCheck {
    private static final String HELP = """
            Usage: fence_check [options]

            Asks the fence devices of all nodes for their state, to see whether fencing would work.

              -d             do not write the log file
              -v             print each query
              -e             print the parameters and output of failing agents
              -f             run on any node, even without quorum or during fencing
              -h, --help     print this help
              -V             print the version

            Exit status: 0 all work, 1 usage error or failure, 2 cmand is not running, 3 not the fencing node
            or fencing in progress, 4 another check is running, 5 a device does not work, calls a
            running member off, or is configured wrongly.
            """;
    private static final int NO_CMAN = 2;
    private static final int NOT_HERE = 3;
    private static final int RUNS_ALREADY = 4;

    private final LocalAgents hands;
    private final Paths paths;
    private final Program program;

    FenceCheck(LocalAgents hands, PrintStream out, PrintStream err) {
        this.hands = hands;
        this.paths = hands.paths();
        this.program = new Program(hands.program(), "hVdvef", HELP, out, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        System.exit(new FenceCheck(LocalAgents.begin("fence_check"), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> arguments) {
        return program.run(arguments, this::alone);
    }

    /** Two checks at a time would take each other's logins for broken devices. */
    private int alone(CommandLine line) throws IOException, InterruptedException {
        var lock = PrivateLock.tryTake(paths, "fence_check");
        if (lock.isEmpty()) {
            return fail(RUNS_ALREADY, "another fence_check is running");
        }
        try (var _ = lock.get()) {
            return check(line);
        }
    }

    private int check(CommandLine line) throws IOException, InterruptedException {
        var report = new CheckReport(program.out(), line.has('v'), line.has('e'));
        report.say("fence_check run at " + Instant.now() + " pid: " + ProcessHandle.current().pid());
        var cman = Cman.find(paths, "fence_check");
        if (cman.isEmpty()) {
            return fail(NO_CMAN, "cannot connect to cman; start it: cman_tool join");
        }
        Epoch epoch;
        try (var connection = cman.get()) {
            var why = line.has('f') ? Optional.<String>empty() : whyNotHere(connection);
            if (why.isPresent()) {
                return fail(NOT_HERE, why.get());
            }
            epoch = connection.status().present();
        }
        int status = report.check(hands.catalogue(), hands.configuration(), epoch);
        report.tested().send(paths, "fence_check");
        if (!line.has('d')) {
            var log = paths.logFile("fence_check");
            LogAccess.prepare(log);
            Files.write(log, report.lines(), StandardOpenOption.APPEND);
        }
        SystemLog.write(status == 0 ? 6 : 3, report.summary());
        return status;
    }

    /** Of all nodes one has to check, and not while devices are needed. */
    private Optional<String> whyNotHere(Cman cman) throws IOException {
        var status = cman.status();
        if (!status.present().quorate()) {
            return Optional.of("this node has no quorum");
        }
        FenceReply.Domain domain;
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_check")) {
            domain = fenced.domain();
        } catch (RefusedException outside) {
            return Optional.of(outside.getMessage());
        } catch (IOException missing) {
            return Optional.of("fenced is not running on this node");
        }
        if (domain.victims() > 0) {
            return Optional.of("a node is being fenced");
        }
        return domain.master() == status.nodeId() ? Optional.empty()
                : Optional.of("node " + domain.master() + " is the fence master; run it there, or use -f");
    }

    private int fail(int status, String what) {
        program.fail(what);
        return status;
    }
}
