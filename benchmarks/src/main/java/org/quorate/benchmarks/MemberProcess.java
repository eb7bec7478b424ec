package org.quorate.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.cman.core.Membership;
import org.quorate.cman.core.Summaries;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.group.GroupSettings;
import org.quorate.cman.group.Hosts;
import org.quorate.cman.group.JGroupsGroup;
import org.quorate.config.network.Transport;
import org.quorate.daemon.CoreLoop;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Clock;

/**
 * Some members of a cluster in one process, each with its own channel, sockets and core, but without a node around it.
 *
 * <p>{@code MemberProcess FIRST LAST ALL TOKEN} writes a line {@code view MICROS MEMBER 0 SIZE} for each view of a
 * member and {@code epoch MICROS MEMBER NUMBER SIZE} for each epoch, until it is killed.
 * Each needs its address, 10.77.0.MEMBER, on this host.
 */
public final class MemberProcess {
    /** Followed by the member's number; all of them are the machine's own. */
    private static final String NETWORK = "10.77.0.";
    private static final InetAddress GROUP = InetAddress.ofLiteral("239.192.77.2");
    private static final int PORT = 5405;

    private final int id;
    private final JGroupsGroup group;
    private final Membership core;
    private final CoreLoop<MembershipEvent, MembershipEffect> loop;
    private long epoch;

    private MemberProcess(int id, int all, Duration token) throws IOException {
        this.id = id;
        var own = InetAddress.ofLiteral(NETWORK + id);
        // The key is the same for all; what it is does not matter.
        group = JGroupsGroup.prepare(new GroupSettings("many", "node" + id,
                NetworkInterface.getByInetAddress(own), own, own, GROUP, Transport.UDP, all,
                new Hosts(own, PORT, name -> List.of()), PORT, 0, token,
                Optional.of(new SecretKeySpec(new byte[32], "AES"))));
        var settings = new Settings(1, IntStream.rangeClosed(1, all).mapToObj(n ->
                new ConfiguredNode(new NodeId(n), new NodeName("node" + n), 1)).toList(), 1, all, false, true,
                Duration.ofSeconds(5), token, Settings.EXCHANGE_RETRY);
        core = new Membership(new LocalIdentity(group.self(), new NodeId(id), new NodeName("node" + id),
                System.currentTimeMillis(), "many", 1, List.of(own.getHostAddress()),
                List.of(GROUP.getHostAddress()), 0, 0L, VotingHistory.BLANK, NodeReport.RULES),
                settings);
        var summaries = new Summaries(group.self(), core);
        loop = new CoreLoop<>("member" + id, (event, now) -> {
            var effects = summaries.on(event, now);
            tellEpoch();
            return effects;
        }, this::carryOut, Clock.MONOTONIC);
    }

    /** Runs members until it is killed. */
    public static void main(String[] words) throws IOException {
        int all = Integer.parseInt(words[2]);
        var token = Duration.ofMillis(Long.parseLong(words[3]));
        var members = new ArrayList<MemberProcess>();
        for (int id = Integer.parseInt(words[0]); id <= Integer.parseInt(words[1]); id++) {
            members.add(new MemberProcess(id, all, token));
        }
        for (var member : members) {
            member.loop.start();
            Thread.ofVirtual().name("join " + member.id).start(member::connect);
        }
    }

    private void connect() {
        try {
            group.connect(this::receive);
        } catch (IOException failed) {
            System.err.println("member " + id + ": " + failed.getMessage());
            System.exit(1);
        }
    }

    private void receive(MembershipEvent event) {
        if (event instanceof MembershipEvent.ViewInstalled(_, var peers)) {
            tell("view", 0, peers.size());
        }
        loop.tell(event);
    }

    private void tellEpoch() {
        if (core.epoch().number() != epoch) {
            epoch = core.epoch().number();
            tell("epoch", epoch, core.epoch().members().size());
        }
    }

    private void tell(String what, long number, int size) {
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        System.out.println(what + " " + micros + " " + id + " " + number + " " + size);
    }

    private void carryOut(MembershipEffect effect) {
        switch (effect) {
            case MembershipEffect.Multicast(var message) -> group.multicast(message);
            case MembershipEffect.SendTo(var peer, var message) -> group.sendTo(peer, message);
            case MembershipEffect.WakeAt(var when, var then) -> loop.wakeAt(when, then);
            case MembershipEffect.StoreRecords(_, var ticket) ->
                loop.wakeAt(Clock.MONOTONIC.now(), new MembershipEvent.RecordsStored(ticket));
            case MembershipEffect.Die(_, var why, _) -> {
                // As cmand does; the members beside it go too, and the measurement is void.
                System.err.println("member " + id + ": " + why);
                Runtime.getRuntime().halt(1);
            }
            default -> {
                // What only a node's disk and programs would be told.
            }
        }
    }
}
