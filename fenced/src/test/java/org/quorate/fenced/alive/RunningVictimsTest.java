package org.quorate.fenced.alive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;

/** A port that accepts nothing stands for a cmand that hangs. */
@Timeout(60)
class RunningVictimsTest {
    private static final NodeName NODE = new NodeName("node2");
    /** A test ends only if nobody waits for this long. */
    private static final Duration LONG = Duration.ofHours(1);

    private ServerSocket cmand;
    private RunningVictims victims;

    @BeforeEach
    void failWhileCmandRuns() throws IOException {
        cmand = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        victims = new RunningVictims(_ -> List.of((InetSocketAddress) cmand.getLocalSocketAddress()));
        failAt(4);
        awaitAnswers();
    }

    @AfterEach
    void close() throws IOException {
        victims.close();
        cmand.close();
    }

    @Test
    void aLaterCmandOnTheSamePortIsNotTheOldOne() throws Exception {
        cmand.accept().close();
        failAt(4);

        assertThat(victims.answersFor(NODE, LONG)).isFalse();
    }

    @Test
    void aNodeThatIsNoVictimIsNotWaitedFor() throws Exception {
        victims.follow(List.of());

        assertThat(victims.answersFor(NODE, LONG)).isFalse();
    }

    @Test
    void anOverrulingHoldsForOneFailure() throws Exception {
        victims.overrule(NODE);
        failAt(4);
        assertThat(victims.answersFor(NODE, LONG)).isFalse();

        failAt(7);
        awaitAnswers();
    }

    private void failAt(long epoch) {
        victims.follow(List.of(new Victim(new NodeId(2), NODE, epoch)));
    }

    private void awaitAnswers() {
        await().atMost(Duration.ofSeconds(20)).until(() -> victims.answersFor(NODE, Duration.ZERO));
    }
}
