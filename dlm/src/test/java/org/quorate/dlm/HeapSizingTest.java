package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
    private long heapMib;

    @Test
    void collectsOnlyWhenTheHeapHasDoubled() {
        var collectedAt = new ArrayList<Long>();
        var sizing = new HeapSizing(() -> heapMib << 20, () -> collectedAt.add(heapMib));
        for (heapMib = 4; heapMib < 100; heapMib++) {
            IntStream.range(0, HeapSizing.EVENTS_PER_CHECK).forEach(_ -> sizing.eventHandled());
        }
        assertThat(collectedAt).containsExactly(13L, 27L, 55L);
    }
}
