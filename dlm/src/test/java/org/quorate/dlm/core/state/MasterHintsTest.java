package org.quorate.dlm.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.api.dlm.LockResource;
import org.quorate.protocol.cman.NodeId;

class MasterHintsTest {
    private static final int CAPACITY = 4096;

    private final MasterHints hints = new MasterHints(CAPACITY);

    private static LockResource name(int number) {
        return LockResource.of("space", "name-" + number);
    }

    private long putAndCountKept(int count) {
        for (int i = 1; i <= count; i++) {
            hints.put(name(i), new NodeId(i));
            assertThat(hints.find(name(i))).contains(new NodeId(i));
        }
        return IntStream.rangeClosed(1, count).filter(i -> hints.remove(name(i), new NodeId(i))).count();
    }

    @Test
    void keepsNearlyAllHintsUpToItsCapacity() {
        assertThat(putAndCountKept(CAPACITY)).isGreaterThan(CAPACITY * 98 / 100);
    }

    @Test
    void staysBounded() {
        assertThat(putAndCountKept(10 * CAPACITY)).isEqualTo(2 * CAPACITY);
    }

    @Test
    void removesOnlyTheCurrentMaster() {
        var highest = new NodeId(Integer.MAX_VALUE);
        hints.put(name(1), new NodeId(1));
        hints.put(name(1), highest);
        assertThat(hints.remove(name(1), new NodeId(1))).isFalse();
        assertThat(hints.remove(name(1), highest)).isTrue();
        assertThat(hints.find(name(1))).isEmpty();
    }
}
