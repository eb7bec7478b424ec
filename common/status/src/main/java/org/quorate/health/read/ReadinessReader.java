package org.quorate.health.read;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.system.Paths;
import org.quorate.wire.server.StatusSocket;

/**
 * Asks ccsd for the members' readiness, beside the questions to the other daemons. That costs a connection to every
 * member, so a program that keeps reading the status gets the last answer, which is renewed in the background.
 */
final class ReadinessReader {
    /** Between two rounds, for each member. */
    private static final Duration REST = Duration.ofSeconds(10);
    /** The same after a round that found something, so that a repair is seen soon. */
    private static final Duration SHORT_REST = Duration.ofSeconds(1);
    /** A reader that pauses for longer, such as Prometheus, waits for a round that is due. */
    private static final Duration POLLING = Duration.ofSeconds(5);
    private static final Duration BACKGROUND_LIMIT = Duration.ofSeconds(15);
    /** For ccsd's own answer, after it has waited for the members. */
    private static final Duration MARGIN = Duration.ofMillis(300);

    private final boolean watching;
    private final Duration limit;
    private final StatusReader.Options options;
    private final DaemonLink<CcsRequest, CcsReply, CcsEvent> ccsd;
    private CompletableFuture<List<MemberProbes>> round = CompletableFuture.completedFuture(List.of());
    /** The epoch and configuration of the last status, and those in which the round began. */
    private List<Long> state = List.of();
    private List<Long> roundState = List.of();
    /** The last answer, which is void in another version of the configuration. */
    private List<MemberProbes> last = List.of();
    private int version;
    /** By {@link System#nanoTime}. */
    private long roundAt;
    private long readAt = System.nanoTime() - POLLING.toNanos();

    ReadinessReader(Paths paths, StatusReader.Options options) {
        this.options = options;
        watching = options.changed().isPresent();
        limit = watching ? BACKGROUND_LIMIT : options.limit();
        var socket = StatusSocket.of(paths, "ccsd");
        var patient = new StatusReader.Options(options.program(), limit.plus(MARGIN), Optional.empty());
        ccsd = new DaemonLink<>(socket, CcsProtocol.LOCAL, patient, Optional.empty());
    }

    /**
     * Begins a round, if one is due.
     *
     * @param kernel of this node. Where files can freeze, the answers matter without quorum too
     */
    void begin(CmanReply.Status status, Optional<KernelReport> kernel) {
        takeAnswer();
        var now = List.of(status.epoch(), (long) status.configVersion());
        if (!now.equals(state)) {
            // Who did not answer may have come or gone since.
            last = last.stream().filter(one -> status.configVersion() == version)
                    .filter(one -> one.readiness().unchecked().isEmpty()).toList();
        }
        state = now;
        version = status.configVersion();
        int members = status.present().members().size();
        // A lockspace that waits here probably waits on the other members too.
        var rest = last.size() == members && last.stream().allMatch(ReadinessReader::isClean)
                && kernel.stream().allMatch(own -> own.waiting().isEmpty()) ? REST : SHORT_REST;
        boolean due = !watching || !state.equals(roundState) || System.nanoTime() - roundAt > rest.toNanos() * members;
        if (due && round.isDone() && (kernel.isPresent() || status.present().quorate())) {
            roundState = state;
            roundAt = System.nanoTime();
            // Virtual threads would delay the end of a command.
            round = CompletableFuture.supplyAsync(() -> ask(status),
                    task -> Thread.ofPlatform().daemon().name("readiness").start(task));
            options.changed().ifPresent(round::thenRun);
        }
    }

    private static boolean isClean(MemberProbes one) {
        return one.obstacles().isEmpty() && one.platform().isEmpty() && one.essentials().isEmpty()
                && one.kernel().equals(KernelReport.NONE)
                && one.readiness().equals(new NodeReadiness(one.node(), "", one.readiness().release(), "",
                        null, null, null, null, null));
    }

    private List<MemberProbes> ask(CmanReply.Status status) {
        var self = status.present().member(new NodeId(status.nodeId()));
        if (self.filter(member -> member.isIn("ccs")).isEmpty()) {
            // That is a problem of its own.
            return List.of();
        }
        var unknown = List.of(MemberProbes.only(NodeReadiness.unknown(status.nodeName(), "its ccsd does not answer")));
        try (ccsd) {
            return ccsd.ask(new CcsRequest.ProbesQuery(limit.toMillis()))
                    .map(CcsReply.Probes::members).orElse(unknown);
        } catch (IOException failed) {
            return unknown;
        }
    }

    List<MemberProbes> latest() {
        if (!watching) {
            return round.join();
        }
        if (System.nanoTime() - readAt >= POLLING.toNanos()) {
            round.copy().completeOnTimeout(List.of(), 1, TimeUnit.SECONDS).join();
        }
        readAt = System.nanoTime();
        takeAnswer();
        return last;
    }

    private void takeAnswer() {
        if (round.isDone() && roundState.equals(state)) {
            last = round.join().stream().map(one -> one.with(lasting(one.readiness()))).toList();
        }
    }

    /** A fence attempt is out of date within seconds, and the console hears of it from the node that makes it. */
    private static NodeReadiness lasting(NodeReadiness one) {
        return new NodeReadiness(one.node(), one.unchecked(), one.release(), one.file(), one.lacks(), one.atBoot(),
                new FenceReply.Failures(one.fencing().checks(), List.of(), one.fencing().faults()), one.overdue(),
                one.hung());
    }
}
