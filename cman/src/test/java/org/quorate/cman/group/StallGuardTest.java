package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallGuardTest {
    private final AtomicLong nanos = new AtomicLong();
    private final StallGuard guard = new StallGuard(nanos::get);
    private final List<Message> sent = new ArrayList<>();

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # seconds | out of band | beats sent meanwhile | because
          2       | false       | 1                    | a slow delivery is no failure
          4       | false       | 0                    | a stuck delivery silences the node
          4       | true        | 1                    | an out-of-band message blocks nothing
        """)
    void withholdsHeartbeatsOnlyWhileADeliveryIsStuck(int seconds, boolean outOfBand, int beats, String because) {
        var beat = new BytesMessage(null, new byte[Heartbeats.BEAT_BYTES]);
        var neighbours = new Protocol() {
            @Override
            public Object up(Message message) {
                nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
                return guard.down(beat);
            }

            @Override
            public Object down(Message message) {
                return sent.add(message);
            }
        };
        guard.setUpProtocol(neighbours).setDownProtocol(neighbours);

        guard.up(outOfBand ? new BytesMessage().setFlag(Message.Flag.OOB) : new BytesMessage());
        assertThat(sent).as(because).hasSize(beats);

        guard.down(beat);
        assertThat(sent).hasSize(beats + 1);
    }
}
