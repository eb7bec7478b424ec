package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Received;
import org.quorate.cman.core.state.MembershipEvent.ViewInstalled;
import org.quorate.config.network.Transport;
import org.quorate.testing.Loopback;

/** Real channels that multicast on the loopback interface. */
@Tag("part-alone")
class JGroupsGroupTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final SecretKey OURS = key(1);

    /**
     * A channel needs an address that an interface has, and takes any port if its own is in use. So a claimed network
     * only gives each test a multicast group and a cluster name of its own.
     */
    private final String multicast = Loopback.claim().text(1).replaceFirst("127", "239");
    private final List<GroupTransport> open = new ArrayList<>();

    /** A channel and what it told. */
    private record Heard(JGroupsGroup group, List<MembershipEvent> events) {
        Optional<ViewInstalled> view() {
            return events.stream().filter(ViewInstalled.class::isInstance).map(ViewInstalled.class::cast)
                    .reduce((first, second) -> second);
        }

        List<CmanMessage> messages() {
            return events.stream().filter(Received.class::isInstance).map(event -> ((Received) event).message())
                    .toList();
        }
    }

    @AfterEach
    void leave() {
        open.forEach(GroupTransport::close);
    }

    @Test
    void nodesWithTheKeyMeetAndKeepSenderOrder() throws Exception {
        var one = join("one", Optional.of(OURS));
        var two = join("two", Optional.of(OURS));
        await().atMost(LIMIT).until(() -> sees(one, two) && sees(two, one));
        assertThat(one.view().orElseThrow().view()).isEqualTo(two.view().orElseThrow().view());
        for (int i = 0; i < 200; i++) {
            one.group().multicast(new CmanMessage.Activate(i));
        }
        one.group().sendTo(two.group().self(), new CmanMessage.Activate(200));
        await().atMost(LIMIT).until(() -> two.messages().size() == 201 && one.messages().size() == 200);
        for (int i = 0; i < 200; i++) {
            assertThat(one.messages().get(i)).isEqualTo(new CmanMessage.Activate(i));
        }
        assertThat(two.messages().stream().filter(m -> !m.equals(new CmanMessage.Activate(200))))
                .isEqualTo(one.messages());
    }

    @Test
    void ignoresNodesWithAnotherKeyOrNone() throws Exception {
        var one = join("one", Optional.of(OURS));
        var stranger = join("stranger", Optional.of(key(2)));
        var naked = join("naked", Optional.empty());
        var two = join("two", Optional.of(OURS));
        // When a late friend was found, strangers who came before had the same chance.
        await().atMost(LIMIT).until(() -> sees(one, two) && sees(two, one));
        assertThat(one.view().orElseThrow().members()).hasSize(2);
        assertThat(stranger.view().orElseThrow().members()).hasSize(1);
        assertThat(naked.view().orElseThrow().members()).hasSize(1);
    }

    @Test
    void aClosedChannelIsMissedAtOnce() throws Exception {
        var one = join("one", Optional.of(OURS));
        var two = join("two", Optional.of(OURS));
        await().atMost(LIMIT).until(() -> sees(one, two));
        two.group().close();
        await().atMost(LIMIT).until(() -> one.view().orElseThrow().members().size() == 1);
    }

    /** Only the time shows whether the pause has ended early, so this needs an idle machine. */
    @Test
    @Tag("system")
    @Tag("alone")
    @Tag("nightly")
    void aLeaveEndsThePauseAfterAJoin() throws Exception {
        var one = join("one", Optional.of(OURS), () -> { }, 32);
        var two = join("two", Optional.of(OURS));
        await().atMost(LIMIT).until(() -> sees(one, two));
        long began = System.nanoTime();
        two.group().close();
        await().atMost(LIMIT).until(() -> !sees(one, two));
        assertThat(Duration.ofNanos(System.nanoTime() - began)).as("the pause is 4 s")
                .isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void dropsAMemberWhoseDeliveryIsStuck() throws Exception {
        var disk = new Semaphore(0);
        var one = join("one", Optional.of(OURS));
        var two = join("two", Optional.of(OURS), disk::acquireUninterruptibly, 2);
        await().atMost(LIMIT).until(() -> sees(one, two) && sees(two, one));

        one.group().sendTo(two.group().self(), new CmanMessage.Activate(1));

        try {
            await().atMost(LIMIT).until(() -> !sees(one, two));
        } finally {
            disk.release();
        }
    }

    private static boolean sees(Heard one, Heard other) {
        return one.view().filter(view -> view.members().contains(other.group().self())).isPresent();
    }

    private Heard join(String node, Optional<SecretKey> key) throws Exception {
        return join(node, key, () -> { }, 2);
    }

    private Heard join(String node, Optional<SecretKey> key, Runnable onMessage, int nodes) throws Exception {
        var group = JGroupsGroup.prepare(new GroupSettings(multicast, node,
                NetworkInterface.getByInetAddress(LOOPBACK), LOOPBACK, LOOPBACK, InetAddress.ofLiteral(multicast),
                Transport.UDP, nodes, new Hosts(LOOPBACK, 5477, _ -> List.of()), 5477, 0, Duration.ofSeconds(10),
                key));
        open.add(group);
        var heard = new Heard(group, new CopyOnWriteArrayList<>());
        group.connect(event -> {
            if (event instanceof Received) {
                onMessage.run();
            }
            heard.events().add(event);
        });
        return heard;
    }

    private static SecretKey key(int secret) {
        var bytes = new byte[32];
        bytes[0] = (byte) secret;
        return new SecretKeySpec(bytes, "AES");
    }
}
